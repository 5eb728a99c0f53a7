#include "tests/console/screenshots/set_tour.h"

#include "console/pages/object_page.h"
#include "console/requests/inbox/inbox_page.h"
#include "tests/console/support/admin_clicks.h"
#include "tests/console/support/sample_sets.h"

namespace sb::test {

using namespace Qt::StringLiterals;

void photographSets(ConsoleFixture &fixture, Photographer &photographer)
{
    SampleShop shop(fixture.broker);
    const QStringList failing = shop.addSecrets(u"shop/prod/cache-"_s, 12);
    const QStringList partial = shop.submitSet(failing);
    for (const QString &id : partial)
        fixture.broker.approve(id);
    shop.vault.refuseWrites(failing[7]);
    shop.vault.work();
    const QStringList singles = shop.addSecrets(u"shop/prod/payments-"_s, 3);
    const QString urgent = shop.submit(singles[2], u"k8Qz3mVw"_s);
    (void)fixture.broker.post(u"/api/v1/requests/%1/emergency"_s.arg(urgent), u"carla"_s,
                              R"({"reason":"Checkout is down"})");
    shop.vault.submit(singles[1], R"({"target_keys":["PASSWORD"],"access_seconds":7200})");
    const QString doubtful = shop.vault.submit(
        singles[0], R"({"key_values":{"URL":"https://pay.example.org","PASSWORD":"k8Qz3mVw\n"}})");
    shop.comment(doubtful, u"carla"_s, u"Do not approve. We are in a change freeze."_s);
    shop.comment(doubtful, u"sam"_s, u"The ticket is OPS-12."_s);
    const QStringList pair = shop.submitSet(shop.addSecrets(u"shop/prod/database-"_s, 2));
    const QStringList many =
        shop.submitSet(shop.addSecrets(u"shop/prod/service-"_s, 48) +
                           QStringList{u"shop/prod/mail"_s, u"shop/prod/sms"_s},
                       {{30, u"changeme"_s}});
    shop.comment(many[17], u"carla"_s, u"This one belongs to the billing team."_s);

    fixture.signIn(u"approver"_s);
    auto *inbox = fixture.page<console::InboxPage>(u"inbox"_s);
    Photographer::settle();
    const auto shootDialog = [&](const QString &button, const QString &name) {
        ConsoleFixture::click(awaitOffer(inbox, button));
        auto *dialog = fixture.dialog<console::FormDialog>();
        photographer.shoot(*dialog, name);
        dialog->reject();
    };
    for (const auto &[id, name] :
         {std::pair(doubtful, u"bad-value"_s), std::pair(pair[0], u"set-of-2"_s),
          std::pair(many[0], u"set-of-50"_s)}) {
        inbox->open(id);
        photographer.shoot(name);
        shootDialog(u"approve"_s, name + u"-approve"_s);
    }
    shootDialog(u"emergency"_s, u"set-of-50-emergency"_s);
    inbox->open(pair[0]);
    shootDialog(u"reject"_s, u"set-of-2-reject"_s);
    fixture.session().signOut();

    fixture.signIn(u"developer"_s);
    inbox = fixture.page<console::InboxPage>(u"inbox"_s);
    Photographer::settle();
    inbox->open(partial[0]);
    photographer.shoot(u"set-failed"_s);
    Q_EMIT inbox->detail().otherWanted(QUuid(partial[0]));
    photographer.shoot(u"set-failed-member"_s);
    inbox->submit();
    auto *form = fixture.dialog<console::SubmitRequestDialog>();
    form->startWith({.justification = u"OPS-1"_s,
                     .targetProviderType = u"vault"_s,
                     .targetKeys = {u"PASSWORD"_s}});
    for (const QString &ref : failing.mid(0, 2)) {
        typeInto(form, u"secret"_s, ref);
        typeInto(form, u"cluster"_s, u"eu-1"_s);
        clickOn(form, u"anotherSecret"_s);
    }
    QTest::keyClicks(form->findChildren<QLineEdit *>(u"value"_s).back(), u"changeme"_s);
    ConsoleFixture::child<QCheckBox>(form, u"together"_s)->click();
    photographer.shoot(*form, u"set-form"_s);
    clickOn(form, u"send"_s);
    auto *question = fixture.dialog<QDialog>(u"valueQuestion"_s);
    photographer.shoot(*question, u"value-question"_s);
    question->reject();
    form->reject();
    fixture.session().signOut();

    fixture.signIn(u"auditor"_s);
    auto *report = fixture.page<console::ObjectPage>(u"request-report"_s);
    chooseRow(report, singles[2]);
    photographer.shoot(u"set-report"_s);
}

} // namespace sb::test
