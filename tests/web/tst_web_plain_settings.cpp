// How the browser shows plain values. The server's tests cover which values those are.
#include "tests/web/played_store.h"
#include "tests/web/set_fixture.h"

#include <QJsonDocument>
#include <QTest>

using namespace Qt::StringLiterals;
using namespace sb;

class TestWebPlainSettings : public QObject, test::SetFixture
{
    Q_OBJECT

    const QString m_markup = u"<img src=x>"_s;
    const QString m_longValue = u"https://example.org/"_s.leftJustified(512, u'w');
    const QJsonObject m_newTimeout{{u"TIMEOUT_MS"_s, u"5000"_s}};

    void listKeys(const QByteArray &names)
    {
        broker().sql("UPDATE workflow_definitions SET plain_keys = '[" + names + "]'");
    }

    /// Creates secrets that have the usual settings, except for those in `changes`.
    void addSettings(const QStringList &refs, const QJsonObject &changes = {})
    {
        QJsonObject content{{u"API_URL"_s, u"https://example.org"_s},
                            {u"BANNER"_s, m_markup},
                            {u"DB_PASSWORD"_s, u"tulip-4711"_s},
                            {u"LOG_LEVEL"_s, u"info"_s},
                            {u"TIMEOUT_MS"_s, u"3000"_s}};
        for (const QString &key : changes.keys())
            content.insert(key, changes[key]);
        m_fixture->addSecrets(refs);
        for (const QString &ref : refs)
            m_fixture->writeSecret(ref, QJsonDocument(content).toJson());
    }

    QString idOf(const QString &ref)
    {
        return broker().value("SELECT id FROM secrets WHERE secret_ref = '" + ref.toUtf8() + "'");
    }

    /// Returns an expression that is true if a row or line has exactly this text, ignoring spacing.
    static QString hasRow(const QString &text, int count = 1)
    {
        return uR"(all('tr, .key').filter((each) =>
            each.innerText.replace(/\s+/g, ' ').trim() === '%1').length === %2)"_s.arg(
            text, QString::number(count));
    }

    static void waitForDialog(test::Visitor &person)
    {
        person.expect(u"front.matches('.settled') && !front.querySelector('[aria-busy=true]')"_s);
    }

    /// Checks that a value is neither markup, nor in a place that outlives the page.
    static void expectOnlyText(test::Visitor &person)
    {
        person.expect(u"!document.querySelector('img[src=x]')"_s);
        person.expect(uR"(!/img|example.org|tulip/.test(
            JSON.stringify([localStorage, sessionStorage, history.state, document.title, location.href])))"_s);
        person.miss(u"tulip"_s);
    }

private Q_SLOTS:

    void initTestCase() { start(); }

    void init()
    {
        reset();
        listKeys(R"("API_URL", "BANNER", "LOG_LEVEL", "TIMEOUT_MS")");
    }

    void cleanupTestCase() { stop(); }

    void requestAndConfirmationShowOldAndNewValues()
    {
        addSettings({u"shop/prod/single"_s});
        const QString id = m_fixture->submit(u"developer"_s, u"shop/prod/single"_s,
                                             QJsonObject{{u"API_URL"_s, m_longValue},
                                                         {u"BANNER"_s, u"<b>Sale</b>"_s},
                                                         {u"DB_PASSWORD"_s, u"tulip-9931"_s},
                                                         {u"LOG_LEVEL"_s, u"info"_s},
                                                         {u"TIMEOUT_MS"_s, u"5000"_s}});
        test::Visitor &person = visit(u"/requests/"_s + id);
        for (const QString &place : {u"plain-request"_s, u"plain-confirmation"_s}) {
            if (place == "plain-confirmation"_L1) {
                person.pressKey(u"a"_s);
                waitForDialog(person);
            }
            person.expect(hasRow(u"TIMEOUT_MS 3000 → 5000"_s));
            person.expect(hasRow(u"DB_PASSWORD replaced"_s));
            person.see(m_markup + u" → <b>Sale</b>"_s);
            person.see(u"https://example.org → "_s + m_longValue);
            person.see(u"Already up to date: “LOG_LEVEL”."_s);
            person.expect(u"all('.key-table tr').length === 4"_s);
            expectOnlyText(person);
            person.checkLayout(place);
        }
        person.setScreen(360, 800);
        person.expect(u"all('.key-table').every((each) => each.scrollWidth <= each.clientWidth)"_s);
    }

    void valuesThatAreOutOfViewStopTheFirstConfirmation()
    {
        addSettings({u"shop/prod/long"_s});
        const QString id = m_fixture->submit(
            u"developer"_s, u"shop/prod/long"_s,
            QJsonObject{{u"API_URL"_s, m_longValue}, {u"TIMEOUT_MS"_s, u"5000"_s}});
        test::Visitor &person = visit(u"/requests/"_s + id);
        person.see(u"3000 → 5000"_s);
        person.setScreen(360, 600);
        person.press(u"Approve…"_s);
        waitForDialog(person);
        person.pressKey(u"\uE007"_s);
        person.see(u"some values were out of view"_s);
        person.expect(u"posts.length === 0"_s);
        person.press(u"Approve"_s);
        QTRY_COMPARE(broker().statusOf(id), u"executed"_s);
    }

    void setShowsTheValuesOfEveryMember()
    {
        broker().sql("UPDATE workflow_definitions SET min_approvers = 2, emergency_role_id = "
                     "(SELECT id FROM roles WHERE name = 'approver')");
        const QStringList refs{u"shop/prod/member-1"_s, u"shop/prod/member-2"_s};
        addSettings(refs);
        const QStringList ids =
            m_fixture->submitSet(refs, QJsonObject{{u"DB_PASSWORD"_s, u"tulip-9931"_s},
                                                   {u"LOG_LEVEL"_s, u"info"_s},
                                                   {u"TIMEOUT_MS"_s, u"5000"_s}});
        test::Visitor &person = visit(u"/requests/"_s + ids[0]);
        person.expect(hasRow(u"TIMEOUT_MS 3000 → 5000"_s, 3));
        person.checkLayout(u"plain-set"_s);
        for (const QString &action : {u"Emergency"_s, u"Approve set"_s}) {
            person.press(action + u"…"_s);
            waitForDialog(person);
            person.expect(hasRow(u"TIMEOUT_MS 3000 → 5000"_s, 2));
            person.expect(hasRow(u"DB_PASSWORD replaced"_s, 2));
            person.expect(u"!all('.key').some((each) => each.innerText.includes('LOG_LEVEL'))"_s);
            person.see(u"Already up to date: “LOG_LEVEL”."_s);
            person.checkLayout(u"plain-set-"_s + action.section(u' ', 0, 0).toLower());
            person.press(u"Cancel"_s);
        }
    }

    void similarRequestsShowTheirValues()
    {
        const QStringList refs{u"shop/staging/similar-1"_s, u"shop/staging/similar-2"_s};
        addSettings(refs);
        const QString id = m_fixture->submit(u"developer"_s, refs[0], m_newTimeout);
        m_fixture->submit(u"developer"_s, refs[1], QJsonObject{{u"TIMEOUT_MS"_s, m_longValue}});
        test::Visitor &person = visit(u"/requests/"_s + id);
        person.press(u"Approve all…"_s);
        waitForDialog(person);
        person.expect(hasRow(u"TIMEOUT_MS 3000 → 5000"_s));
        person.expect(hasRow(u"TIMEOUT_MS 3000 → "_s + m_longValue));
        person.checkLayout(u"plain-similar"_s);
    }

    void secretPageShowsValuesAndLeadsToAComparison()
    {
        addSettings({u"shop/prod/app"_s}, {{u"API_URL"_s, m_longValue}});
        addSettings({u"shop/staging/app"_s},
                    {{u"SEARCH_KEY"_s, u"tulip-2208"_s}, {u"TIMEOUT_MS"_s, u"5000"_s}});
        test::Visitor &person = visit(u"/secrets/"_s + idOf(u"shop/staging/app"_s), u"developer"_s);
        person.expect(u"all('.secret-keys .plain-value').map((each) => each.innerText).join() === "
                      "'https://example.org,<img src=x>,info,5000'"_s);
        expectOnlyText(person);
        person.checkLayout(u"plain-secret"_s);
        person.press(u"Rotate…"_s);
        person.expect(
            u"all('input:enabled').map((each) => each.value).join() === 'DB_PASSWORD,SEARCH_KEY'"_s);
        person.checkLayout(u"plain-rotate"_s);
        person.press(u"Cancel"_s);

        person.press(u"Compare"_s);
        person.expect(hasRow(u"Key staging prod"_s));
        person.expect(hasRow(u"TIMEOUT_MS 5000 3000"_s));
        person.expect(hasRow(u"SEARCH_KEY hidden missing"_s));
        person.see(m_longValue);
        person.see(u"2 plain keys are the same."_s);
        person.miss(u"DB_PASSWORD"_s);
        person.checkLayout(u"comparison"_s);
        person.press(u"Show all 6 keys"_s);
        person.expect(hasRow(u"DB_PASSWORD hidden hidden"_s));
        person.expect(hasRow(u"BANNER %1 %1"_s.arg(m_markup)));
        expectOnlyText(person);
        person.checkLayout(u"comparison-all"_s);

        // Someone else opens the URL, and gets the values as they are now.
        m_fixture->writeSecret(u"shop/prod/app"_s, R"({"TIMEOUT_MS":"4000"})");
        visit(person.browser.evaluate(u"return location.pathname + location.search"_s).toString());
        person.expect(hasRow(u"TIMEOUT_MS 5000 4000"_s));
    }

    void folderComparisonShowsProgressNotesAndErrors()
    {
        addSettings({u"shop/prod/jobs/mail"_s});
        addSettings({u"shop/staging/jobs/mail"_s}, m_newTimeout);
        test::Visitor &person = visit(u"/secrets"_s, u"developer"_s);
        person.press(u"Compare"_s);
        person.type(u"Secret or folder"_s, u"shop/staging/jobs/"_s);
        person.type(u"Compare with"_s, u"shop/prod/jobs/mail"_s);
        person.press(u"Compare"_s);
        person.expect(u"all('[role=alert]').some((each) => /folder/.test(each.innerText))"_s);

        person.browser.evaluate(uR"(
            const real = fetch;
            window.changes = {is_refreshing: true, progress_text: 'Checked 1 of 2 secrets'};
            window.fetch = async (url, options) => {
                const reply = await real(url, options);
                return url.searchParams.has('since') ? Response.json({...await reply.json(), ...changes}) : reply;
            };)"_s);
        person.type(u"Compare with"_s, u"shop/prod/jobs/"_s);
        person.press(u"Compare"_s);
        person.see(u"Checked 1 of 2 secrets"_s);
        person.expect(u"all('table, [role=alert]').every((each) => !each.innerText)"_s);
        person.browser.evaluate(u"window.changes = {notes: ['<img src=x> is locked.']}"_s);
        person.expect(hasRow(u"mail/TIMEOUT_MS 5000 3000"_s));
        person.see(m_markup + u" is locked."_s);
        person.miss(u"Checked 1 of"_s);
        person.checkLayout(u"comparison-folders"_s);
    }

    void formSaysWhoWillSeeAPlainValue()
    {
        addSettings({u"shop/staging/form"_s});
        test::Visitor &person =
            visit(u"/new?ref=shop/staging/form&key=TIMEOUT_MS"_s, u"developer"_s);
        person.see(u"“TIMEOUT_MS” is a plain key."_s);
        person.checkLayout(u"plain-form"_s);
        person.type(u"Key"_s, u"DB_PASSWORD"_s);
        person.miss(u"plain key"_s);
    }

    void undoWarnsIfAHiddenValueWouldBecomeVisible()
    {
        listKeys({});
        test::PlayedStore store(broker(), u"pay"_s, {{u"pay/app"_s, {.keys = {u"TIMEOUT_MS"_s}}}});
        const QString id = store.submit(u"developer"_s, u"pay/app"_s, m_newTimeout);
        m_fixture->post(id, u"approve"_s, u"carla"_s);
        store.work();
        QTRY_COMPARE(broker().statusOf(id), u"executed"_s);
        listKeys(R"("TIMEOUT_MS")");
        test::Visitor &person = visit(u"/requests/"_s + id, u"developer"_s);
        person.press(u"Undo…"_s);
        person.expect(
            u"all('.remark.bad').some((each) => each.innerText.startsWith('“TIMEOUT_MS” is a plain key'))"_s);
        person.checkLayout(u"plain-undo"_s);
    }
};

QTEST_GUILESS_MAIN(TestWebPlainSettings)
#include "tst_web_plain_settings.moc"
