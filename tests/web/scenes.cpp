#include "tests/web/scenes.h"

#include <QDateTime>
#include <QTest>

namespace sb::test {

using namespace Qt::StringLiterals;

void answerAndPostpone(Visitor &person, BrokerBench &broker, const QString &id)
{
    person.see(u"Comments"_s);
    QCOMPARE(broker
                 .post(u"/api/v1/requests/%1/comments"_s.arg(id), u"approver"_s,
                       R"({"text":"<b>During</b> the sale?"})")
                 .status,
             201);
    person.see(u"<b>During</b> the sale?"_s);
    person.press(u"Comment…"_s);
    person.type(u"Comment"_s, u"I will move it."_s);
    person.look(u"comment"_s);
    person.press(u"Add comment"_s);
    person.expect(u"document.querySelectorAll('.comments li').length === 2"_s);
    person.look(u"comments"_s);
    person.press(u"Correct…"_s);
    person.see(u"Not before"_s);
    const auto enter = [&](int days) {
        person.browser.evaluate(
            u"document.querySelector('[name=not-before]').value = '%1T22:00'"_s.arg(
                QDate::currentDate().addDays(days).toString(Qt::ISODate)));
        person.press(u"Correct request"_s);
    };
    enter(-1);
    person.see(u"This time has passed."_s);
    enter(1);
    person.see(u"Show the request that this corrects"_s);
    QCOMPARE(broker
                 .value("SELECT extract(epoch FROM not_before)::bigint FROM access_requests WHERE "
                        "status = 'pending'")
                 .toLongLong(),
             QDateTime(QDate::currentDate().addDays(1), {22, 0}).toSecsSinceEpoch());
    broker.approve(broker.value("SELECT id FROM access_requests WHERE status = 'pending'"));
    person.see(u"An agent writes 1 value to “prod” on "_s);
    person.look(u"later"_s);
    person.press(u"Withdraw…"_s);
    person.press(u"Withdraw"_s);
    person.see(u"The request was withdrawn."_s);
}

} // namespace sb::test
