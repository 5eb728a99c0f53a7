// Secrets as a place of work, with 60 secrets in two stores.
#include "tests/web/played_store.h"
#include "tests/web/visitor.h"
#include "tests/web/web_fixture.h"

#include <QJsonArray>
#include <QTest>

using namespace Qt::StringLiterals;
using namespace sb;
using test::BrokerFixture;

namespace {

/// The most overdue first.
const QStringList overdueRefs{u"shop/prod/kafka"_s, u"shop/prod/stripe"_s, u"shop/prod/jwt"_s,
                              u"shop/prod/maps"_s,  u"shop/prod/oauth"_s,  u"shop/prod/sms"_s};
const QString typeOwnValues = uR"((all('[name=value]').forEach((field, at) => {
    field.value = `own-${at}`;
    field.dispatchEvent(new Event('input'));
}), true))"_s;

/// Returns a condition: the elements have these texts, with commas between them.
QString haveTexts(const QString &selector, const QString &member, const QString &texts)
{
    return u"all('%1').map((each) => each.%2).join() === '%3'"_s.arg(selector, member, texts);
}

} // namespace

class TestWebSecrets : public QObject
{
    Q_OBJECT

    BrokerFixture &broker() { return *m_fixture->broker; }

    test::Visitor &visit(const QString &name, const QString &path)
    {
        test::Visitor &person = *m_person;
        person.startAfresh();
        person.setScreen(1366, 768);
        person.open(m_fixture->directUrl + path);
        person.press(u"Sign in with a password"_s);
        person.type(u"Email address"_s, name + u"@example.org"_s);
        person.type(u"Password"_s, QString::fromUtf8(BrokerFixture::password));
        person.pressKey(u"\uE007"_s);
        person.see(u"Account"_s);
        person.inputs = 0;
        return person;
    }

    void setOverdue(const QString &ref, int days)
    {
        broker().sql(
            u"UPDATE secrets SET own_due_at = now() - interval '%1 days 1 hour' WHERE secret_ref = '%2'"_s
                .arg(QString::number(days), ref)
                .toUtf8());
    }

    QString idOfRequestFor(const QString &ref)
    {
        return broker().value("SELECT id FROM access_requests WHERE effective_ref = '" +
                              ref.toUtf8() + '\'');
    }

    std::unique_ptr<test::WebFixture> m_fixture;
    std::unique_ptr<test::PlayedStore> m_vault;
    std::unique_ptr<test::Visitor> m_person;

private Q_SLOTS:

    void initTestCase()
    {
        m_fixture = std::make_unique<test::WebFixture>();
        m_person = std::make_unique<test::Visitor>();
        m_person->screens = {{1366, 768}, {390, 844}};
        // The fixture has three secrets of its own.
        QStringList files = overdueRefs;
        files.append(u"shop/prod/recommendation-service/feature-store-credentials"_s);
        std::map<QString, test::PlayedStore::Secret> inVault;
        for (int number = 10; number < 40; ++number) {
            inVault[u"billing/service-%1"_s.arg(number)] = {.keys = {u"API_KEY"_s, u"URL"_s}};
            if (number < 30)
                files.append(u"shop/staging/service-%1"_s.arg(number));
        }
        m_fixture->addSecrets(files);
        m_vault = std::make_unique<test::PlayedStore>(broker(), u"billing"_s, inVault);
        for (const QString &ref : {u"billing/service-11"_s, u"billing/service-12"_s})
            ++m_vault->secrets.at(ref).version;
        m_vault->discover();
        const QList<int> days{310, 95, 40, 12, 5, 2};
        for (qsizetype at = 0; at < days.size(); ++at)
            setOverdue(overdueRefs[at], days[at]);
        setOverdue(u"billing/service-10"_s, 130);
        m_vault->submit(u"developer"_s, u"billing/service-10"_s,
                        QJsonObject{{u"API_KEY"_s, u"v"_s}});
        m_vault->work();
    }

    void cleanupTestCase()
    {
        m_person.reset();
        m_vault.reset();
        m_fixture.reset();
    }

    void listHighlightsOverdueSecretsAndOutsideChanges()
    {
        test::Visitor &person = visit(u"developer"_s, u"/"_s);
        person.see(u"7 overdue, 1 of which has a pending change. 2 changed outside."_s);
        person.see(u"60 secrets"_s);
        person.expect(haveTexts(u".groups h2"_s, u"innerText.trim()"_s,
                                u"billing/prod Production,shop/prod Production,shop/staging"_s));
        person.expect(
            u"all('.row').length === 60 && all('.row').every((row) => row.children.length <= 4)"_s);
        person.expect(
            haveTexts(u".tag.bad"_s, u"innerText"_s, u"changed outside,changed outside"_s));
        person.expect(u"all('.tag.warning').length === 7 && all('.note.warning').length === 1"_s);
        person.press(u"Show outside changes"_s);
        person.see(u"Changes made outside Secret Broker are not detected"_s);
        person.expect(u"all('.row').length === 2"_s);
        person.press(u"Show overdue"_s);
        person.expect(u"all('.work .tag.warning').length === 7"_s);
        person.press(u"All"_s);
        person.see(u"60 secrets"_s);
        person.checkLayout(u"work-secrets"_s);
        person.type(u"Search by name or key"_s, u"API_KEY"_s);
        person.see(u"1 secret. Keys are unknown for 59 secrets."_s);
        person.checkLayout(u"work-search"_s);
    }

    void listIsCompleteEvenIfItTakesSeveralResponses()
    {
        broker().sql("UPDATE secrets SET labels = jsonb_build_object('a', repeat('a', 600000))");
        test::Visitor &person = visit(u"developer"_s, u"/"_s);
        person.see(u"60 secrets"_s);
        person.expect(u"all('.row').length === 60"_s);
        broker().sql("UPDATE secrets SET labels = '{}'");
    }

    void sixOverdueSecretsAreChangedInOneForm()
    {
        test::Visitor &person = visit(u"developer"_s, u"/secrets"_s);
        person.press(u"Due"_s);
        person.expect(
            haveTexts(u".work .tags .tag"_s, u"innerText"_s,
                      u"310 days overdue,130 days overdue,change pending,95 days overdue,40 days "
                      u"overdue,12 days overdue,5 days overdue,2 days overdue"_s));
        person.expect(u"all('.row').every((row) => row.children.length <= 4)"_s);
        person.expect(u"all('.work .production').length === 7"_s);
        person.press(u"Select all with no pending change"_s);
        person.checkLayout(u"work-due"_s);
        person.press(u"Change 6 secrets…"_s);
        // Each has one key, of which the agent tells while the form is open.
        person.expect(
            u"all('[name=key]').filter((key) => key.value === 'PASSWORD').length === 6"_s);
        person.expect(u"all('[name=kind]').every((kind) => kind.value === 'type')"_s);
        person.type(u"Reason"_s, u"OPS-900: overdue"_s);
        person.expect(typeOwnValues);
        person.checkLayout(u"work-form"_s);
        person.press(u"Decide together"_s);
        person.press(u"Create 6 requests"_s);
        person.see(u"You created 6 requests."_s);
        QCOMPARE(person.inputs, 5);
        person.expect(u"!front.querySelector('[name=value]')"_s);
        person.checkLayout(u"work-form-sent"_s);
        QCOMPARE(broker().count("access_requests WHERE justification = 'OPS-900: overdue'"), 6);
        person.press(u"Secrets"_s);
        person.see(u"7 overdue, 7 of which have a pending change."_s);

        for (const QString &ref : overdueRefs)
            broker().approve(idOfRequestFor(ref));
        person.see(u"1 overdue, with a pending change."_s);
        for (qsizetype at = 0; at < overdueRefs.size(); ++at)
            QCOMPARE(m_fixture->secret(overdueRefs[at]).value(u"PASSWORD").toString(),
                     u"own-%1"_s.arg(at));
    }

    void oneRefusalStopsAllRequests()
    {
        test::Visitor &person =
            visit(u"developer"_s, u"/new?secret=%1&key=PASSWORD&secret=%2&key=PIN&secret=%3"_s.arg(
                                      m_vault->idOf(u"shop/staging/service-10"_s),
                                      m_vault->idOf(u"shop/staging/service-11"_s),
                                      QUuid::createUuid().toString(QUuid::WithoutBraces)));
        person.see(u"One of the linked secrets does not exist"_s);
        person.expect(haveTexts(u"[name=key]"_s, u"value"_s, u"PASSWORD,PIN"_s));
        person.type(u"Reason"_s, u"OPS-901"_s);
        person.press(u"Decide together"_s);
        person.expect(typeOwnValues);
        person.select(u"Value source"_s, u"Ask"_s);
        person.type(u"Colleague"_s, u"unknown@example.org"_s);
        person.press(u"Create 2 requests"_s);
        person.see(u"Nothing was submitted. Fix or leave out eu-1:shop/staging/service-11."_s);
        person.checkLayout(u"work-form-refused"_s);
        person.select(u"Value source"_s, u"Enter"_s);
        person.press(u"Create 2 requests"_s);
        person.see(u"You created 2 requests."_s);
        QCOMPARE(broker().count("access_requests WHERE justification = 'OPS-901'"), 2);
    }

    void lostResponseIsReportedAndRetryCreatesNoDuplicates()
    {
        QString link = u"/new?"_s;
        for (const int number : {12, 13, 14, 15})
            link += u"&secret=%1&key=PASSWORD"_s.arg(
                m_vault->idOf(u"shop/staging/service-%1"_s.arg(number)));
        test::Visitor &person = visit(u"developer"_s, link);
        person.type(u"Reason"_s, u"OPS-902"_s);
        person.press(u"Decide together"_s);
        person.expect(u"all('[name=value]').length === 4 && "_s + typeOwnValues);
        // The server takes every request, but its answers about the secret `lost` do not arrive.
        person.browser.evaluate(uR"(
            const real = fetch;
            window.lost = 'service-13';
            window.fetch = async (url, options) => {
                const reply = await real(url, options);
                if (!url.href.endsWith('/requests')) return reply;
                window.wasEditable ||= !document.querySelector('[name=value]').closest('[inert]');
                return options.body.includes(lost) ? Promise.reject(new TypeError()) : reply;
            };)"_s);
        person.press(u"Create 4 requests"_s, 2);
        person.see(u"You created 1 request. The request for "
                   "eu-1:shop/staging/service-13 may or may not have been created."_s);
        person.browser.evaluate(u"window.lost = 'service-14'"_s);
        person.press(u"Create 3 requests"_s);
        person.see(
            u"You created 2 requests. The request for eu-1:shop/staging/service-14 may or may not"_s);
        person.press(u"Leave out eu-1:shop/staging/service-14"_s);
        person.see(u"The values you entered will be lost."_s);
        person.press(u"Leave out"_s);
        person.see(u"A request for it may already exist."_s);
        person.press(u"Create 1 request"_s);
        person.expect(u"all('.note.good')[0].innerText === 'You created 3 requests.'"_s);
        person.expect(u"window.wasEditable === false"_s);
        QCOMPARE(broker().count("access_requests WHERE justification = 'OPS-902'"), 4);
    }

    void leavingFormStopsRemainingSubmissions()
    {
        test::Visitor &person =
            visit(u"developer"_s, u"/new?secret=%1&key=PASSWORD&secret=%2&key=PASSWORD"_s.arg(
                                      m_vault->idOf(u"shop/staging/service-16"_s),
                                      m_vault->idOf(u"shop/staging/service-17"_s)));
        person.type(u"Reason"_s, u"OPS-903"_s);
        person.press(u"Decide together"_s);
        person.expect(u"all('[name=value]').length === 2 && "_s + typeOwnValues);
        // The first request waits until the person has left.
        person.browser.evaluate(uR"(
            const real = fetch;
            const held = new Promise((resolve) => window.release = resolve);
            window.leftForm = document.querySelector('.several');
            window.sentCount = 0;
            window.fetch = async (url, options) => {
                if (url.href.endsWith('/requests') && options.method === 'POST') {
                    ++window.sentCount;
                    await held;
                }
                return real(url, options);
            };)"_s);
        person.press(u"Create 2 requests"_s);
        person.expect(u"window.sentCount === 1"_s);
        person.press(u"Secrets"_s);
        person.press(u"Leave page"_s);
        person.expect(u"!window.leftForm.isConnected"_s);
        person.browser.evaluate(u"window.release()"_s);
        // The form thaws when its sending has ended.
        person.expect(u"!window.leftForm.querySelector('[inert]') && window.sentCount === 1"_s);
        QCOMPARE(broker().count("access_requests WHERE justification = 'OPS-903'"), 1);
    }

    void secretPageListsKeysFirstAndAdminClearsOutsideChange()
    {
        const QString page = u"/secrets/"_s + m_vault->idOf(u"billing/service-11"_s);
        test::Visitor &developer = visit(u"developer"_s, page);
        developer.see(u"Waiting for an agent to look them up."_s);
        m_vault->work();
        developer.see(u"2 keys."_s);
        developer.expect(u"all('main h2')[0].innerText === 'Keys'"_s);
        developer.see(u"Requests need: 1 approval"_s);
        developer.see(u"Other people's reads aren't shown."_s);
        developer.miss(u"Mark as expected"_s);
        for (const auto &[label, type] :
             {std::pair(u"Change URL"_s, u"patch"_s), std::pair(u"Read URL"_s, u"read"_s)}) {
            developer.press(label);
            developer.expect(
                haveTexts(u"[name=key], [name=type]:checked"_s, u"value"_s, type + u",URL"_s));
            developer.browser.evaluate(u"history.back()"_s);
        }

        test::Visitor &admin = visit(u"admin"_s, page);
        admin.see(u"Mark as expected"_s);
        admin.checkLayout(u"work-secret"_s);
        admin.press(u"Mark as expected"_s);
        admin.see(u"marked this as expected on "_s);
        admin.expect(u"all('main .bad').every((each) => !each.innerText)"_s);
        admin.press(u"Secrets"_s);
        admin.see(u" 1 changed outside."_s);
    }

    void knownValuesReportOffersToChangeListedSecrets()
    {
        broker().addUser(u"ada"_s, {u"developer"_s});
        for (const QString &ref : {u"shop/prod/db"_s, u"shop/staging/db"_s}) {
            const QString id =
                m_fixture->submit(u"ada"_s, ref, QJsonObject{{u"PASSWORD"_s, u"of ada"_s}});
            broker().approve(id);
            // `statusOf` asks as the developer, who does not see this request.
            const QByteArray status =
                "SELECT status FROM access_requests WHERE id = '" + id.toUtf8() + '\'';
            QTRY_COMPARE(broker().value(status), u"executed"_s);
        }
        visit(u"developer"_s, u"/secrets"_s).see(u"60 secrets"_s);
        m_person->miss(u"Known values"_s);

        test::Visitor &person = visit(u"admin"_s, u"/secrets"_s);
        person.press(u"Known values"_s);
        person.see(u"Replacing a value does not revoke the old one."_s);
        person.type(u"Email address"_s, u"ada@example.org"_s);
        person.press(u"Show report"_s);
        person.expect(haveTexts(u".work .what"_s, u"innerText"_s,
                                u"eu-1:shop/prod/db PASSWORD,eu-1:shop/staging/db PASSWORD"_s));
        person.press(u"Select all with no pending change"_s);
        person.checkLayout(u"work-known-values"_s);
        person.setScreen(1366, 768);
        // No column is cut off or wrapped.
        person.expect(
            u"all('.work .row > *').every((cell) => cell.scrollWidth <= cell.clientWidth + 1 && cell.offsetHeight < 30)"_s);
        person.press(u"Change 2 secrets…"_s);
        person.expect(haveTexts(u"[name=key]"_s, u"value"_s, u"PASSWORD,PASSWORD"_s));
        person.browser.evaluate(u"history.back()"_s);
        person.see(u"ada@example.org knows"_s);
        person.type(u"Email address"_s, u"eda@example.org"_s);
        person.press(u"Show report"_s);
        person.expect(u"front.querySelector('[aria-invalid=true]') && all('.row').length === 0"_s);
    }

    void anAuditorIsNotPromptedToAskForARole()
    {
        test::Visitor &person = visit(u"auditor"_s, u"/"_s);
        person.see(u"60 secrets"_s);
        person.press(u"Due"_s);
        person.expect(u"all('.work .row').length > 0 && all('.work input').length === 0"_s);
        person.press(u"Mine"_s);
        person.see(u"You can view all requests in the console"_s);
    }

    void secretIsDeletedAndRestored()
    {
        const QString ref = u"shop/staging/service-29"_s;
        const QString secret =
            broker().value("SELECT id FROM secrets WHERE secret_ref = '" + ref.toUtf8() + '\'');
        test::Visitor &person = visit(u"developer"_s, u"/secrets/"_s + secret);
        person.press(u"Delete…"_s);
        person.see(u"Delete this secret?"_s);
        person.type(u"Reason"_s, u"service retired"_s);
        person.checkLayout(u"work-delete"_s);
        person.press(u"Request deletion"_s);
        person.see(u"Withdraw…"_s);
        person.miss(u"Correct…"_s);
        const QString id = idOfRequestFor(ref);

        visit(u"approver"_s, u"/requests/"_s + id).press(u"Approve…"_s);
        person.see(u"The file is only renamed, so the same users can still read it."_s);
        person.expect(
            u"all('.remark.bad').length === 1 && document.querySelector('.title .tag.bad').innerText === 'delete'"_s);
        person.checkLayout(u"work-approve-delete"_s);
        person.press(u"Approve deletion"_s);
        QTRY_COMPARE(broker().statusOf(id), u"executed"_s);
        QVERIFY(m_fixture->secret(ref).isEmpty());

        // This colleague may undo the deletion, but can't see its request.
        broker().addUser(u"pia"_s, {u"developer"_s});
        visit(u"pia"_s, u"/secrets/"_s + secret).see(u"Deleted by Sven Okafor"_s);
        person.miss(u"sbctl request undo"_s);
        person.checkLayout(u"deleted-secret"_s);
        person.press(u"Undo deletion…"_s);
        person.type(u"Reason"_s, u"in use"_s);
        person.press(u"Request undo"_s);
        person.see(u"Withdraw…"_s);
        m_fixture->post(broker().value("SELECT id FROM access_requests WHERE restores_secret"),
                        u"cancel"_s, u"pia"_s);

        visit(u"developer"_s, u"/requests/"_s + id).see(u"Undo…"_s);
        person.miss(u"Request again"_s);
        person.press(u"Undo…"_s);
        person.see(
            u"Restoring brings back the deleted secret and its values. No one sees the values, except those of plain keys."_s);
        person.type(u"Reason"_s, u"still needed"_s);
        person.press(u"Request undo"_s);
        person.see(u"Show original deletion"_s);
        const QString undo = broker().value(
            "SELECT id FROM access_requests WHERE restores_secret AND status = 'pending'");
        broker().approve(undo);
        QTRY_VERIFY(m_fixture->secret(ref).contains(u"PASSWORD"_s));

        // As if a colleague had requested the delete.
        broker().sql("UPDATE access_requests SET requester_id = (SELECT id FROM users WHERE email "
                     "LIKE 'admin@%') WHERE deletes_secret");
        visit(u"developer"_s, u"/requests/"_s + undo).see(u"still needed"_s);
        person.miss(u"Show original deletion"_s);
    }
};

QTEST_GUILESS_MAIN(TestWebSecrets)
#include "tst_web_secrets.moc"
