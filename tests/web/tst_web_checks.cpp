// Mistakes that the browser catches: problem values, and wrong keys for a parameter.
#include "shared/api/provider_types.h"
#include "shared/model/request_warning.h"
#include "tests/architecture/source_tree.h"
#include "tests/support/sample_certificates.h"
#include "tests/web/played_store.h"
#include "tests/web/visitor.h"
#include "tests/web/web_fixture.h"

#include <QDateTime>
#include <QJsonArray>
#include <QTest>

using namespace Qt::StringLiterals;
using namespace sb;

namespace {

const QJsonObject oneValue{{u"PASSWORD"_s, u"tulip-4711"_s}};
const QString isAmber = u"all('%1').length > 0 && all('%1').every((each) => "
                        u"getComputedStyle(each).getPropertyValue('--tone') === '#8a5100')"_s;

QByteArray certificateValidFor(int firstDay, int lastDay)
{
    const qint64 now = QDateTime::currentSecsSinceEpoch();
    constexpr qint64 day = 86400;
    return test::pemOf({.notBefore = now + firstDay * day, .notAfter = now + lastDay * day});
}

} // namespace

class TestWebChecks : public QObject
{
    Q_OBJECT

    test::BrokerFixture &broker() { return *m_fixture->broker; }

    /// Signs in only if the user changes.
    test::Visitor &visit(const QString &path, const QString &name)
    {
        if (std::exchange(m_signedIn, name) == name)
            m_person->open(m_fixture->directUrl + path);
        else
            m_person->signIn(m_fixture->directUrl + path, name);
        return *m_person;
    }

    QString newestRequest()
    {
        return broker().value("SELECT id FROM access_requests ORDER BY created_at DESC LIMIT 1");
    }

    QString keysOfNewestRequest()
    {
        return broker()
            .get(u"/api/v1/requests/"_s + newestRequest(), u"developer"_s)
            .object()["target_keys"_L1]
            .toVariant()
            .toStringList()
            .join(u',');
    }

    void loadFile(const QByteArray &content)
    {
        QFile file(m_folder.filePath(u"value"_s));
        QVERIFY(file.open(QIODevice::WriteOnly) && file.write(content) == content.size());
        file.close();
        m_person->chooseFile(u"Load file…"_s, file.fileName());
        m_person->see(u"From “value”"_s);
    }

    /// Presses the button, and goes back after the question.
    void expectQuestion(const QString &button, const QString &text)
    {
        m_person->press(button);
        m_person->see(u"This value may be wrong"_s);
        m_person->see(text);
        m_person->press(u"Go back"_s);
    }

    /// Opens the form, and lets the agent report what the parameter holds.
    test::Visitor &openParameterForm(test::PlayedStore &store, const QString &ref)
    {
        test::Visitor &person =
            visit(u"/new?justification=j&secret="_s + store.idOf(ref), u"developer"_s);
        person.see(u"Waiting for an agent to look them up."_s);
        store.work();
        person.miss(u"Waiting for an agent to look them up."_s);
        return person;
    }

    const QStringList m_refs{u"shop/staging/a"_s, u"shop/staging/b"_s, u"shop/staging/c"_s};
    QTemporaryDir m_folder;
    QString m_signedIn;
    std::unique_ptr<test::WebFixture> m_fixture;
    std::unique_ptr<test::Visitor> m_person;

private Q_SLOTS:

    void initTestCase()
    {
        m_fixture = std::make_unique<test::WebFixture>();
        for (const auto &[login, name] :
             {std::pair("carla", "Carla Mendes"), std::pair("samira", "Samira Haddad")}) {
            broker().addUser(QString::fromUtf8(login), {u"approver"_s});
            broker().sql("UPDATE users SET display_name = '"_ba + name + "' WHERE email LIKE '" +
                         login + "@%'");
        }
        m_fixture->addSecrets(m_refs);
        m_person = std::make_unique<test::Visitor>();
    }

    void init()
    {
        broker().sql("UPDATE workflow_definitions SET fresh_login_seconds = 0");
        m_fixture->withdrawAll();
    }

    /// A test that failed may have stopped before it signed in.
    void cleanup()
    {
        if (QTest::currentTestFailed())
            m_signedIn.clear();
    }

    void cleanupTestCase()
    {
        m_person.reset();
        m_fixture.reset();
    }

    void webLabelsAndWarningsMatchSharedTexts()
    {
        const QString words = test::sourceText(u"resources/web/words.js"_s);
        QString types;
        for (const QString &type : api::providerTypeNames())
            types += u"  ['%1', '%2'],\n"_s.arg(type, api::factsOf(type).label.toString());
        QVERIFY(words.contains(u"([\n%1])"_s.arg(types)));
        // These two are no warnings of a request, so the server sends only their codes.
        QVERIFY(test::sourceText(u"resources/web/undo.js"_s)
                    .contains(model::warningText(u"changed_since"_s)));
        QVERIFY(test::sourceText(u"resources/web/asked_values.js"_s)
                    .contains(model::warningText(u"requester_has_access"_s)));
    }

    void approverSeesValueProblemsAndColleaguesComments()
    {
        const QString ref = u"shop/prod/gateway"_s;
        m_fixture->writeSecret(ref, R"({"CA":"a","TLS_CERT":"b","API_KEY":"c","SALT":"d"})");
        m_fixture->addSecrets({u"shop/prod/other"_s});
        const QString id = m_fixture->submit(
            u"developer"_s, ref,
            QJsonObject{{u"CA"_s, QString::fromLatin1(certificateValidFor(-1, 300))},
                        {u"TLS_CERT"_s, QString::fromLatin1(test::expiredCertificate())},
                        {u"API_KEY"_s, u"tulip-4711\n"_s},
                        {u"SALT"_s, QJsonObject{{u"generate"_s, QJsonObject{{u"length"_s, 32}}}}}});
        m_fixture->post(id, u"comments"_s, u"carla"_s, {{u"text"_s, u"Do not approve"_s}});
        m_fixture->post(id, u"comments"_s, u"samira"_s, {{u"text"_s, u"The ticket is OPS-12"_s}});
        for (const QString &other : m_refs)
            m_fixture->submit(u"developer"_s, other,
                              other == m_refs[0] ? QJsonObject{{u"PASSWORD"_s, u"changeme"_s}}
                                                 : oneValue);
        test::Visitor &person = visit(u"/requests/"_s + id, u"approver"_s);
        const QString showsFindings =
            uR"(all('.problem').map((row) => `${row.firstChild.innerText} ${row.querySelector('.finding').innerText}`).join() ===
                'API_KEY ends with a line break,TLS_CERT certificate expired on 2020-03-01' &&
                /certificate expires on .*3 of 4 values were checked/s.test(all('.key-table')[0].innerText))"_s;
        person.expect(showsFindings);
        // The problem value keeps its request out of the row of similar ones.
        person.see(u"Approve 2…"_s);
        person.expect(isAmber.arg(u".finding, .comment, .row .tag.warning"_s));
        person.expect(
            u"all('.row .tag').filter((tag) => tag.innerText === 'value problem').length === 2"_s);
        person.expect(u"all('main .bad, main .good').every((each) => !each.innerText)"_s);
        person.checkLayout(u"bad-value"_s);
        person.press(u"Approve…"_s);
        person.expect(u"front.matches('dialog') && all('.comment').length === 2 && "_s +
                      showsFindings);
        person.checkLayout(u"bad-value-confirmation"_s);

        visit(u"/requests/"_s + id, u"developer"_s).see(u"TLS_CERT"_s);
        person.miss(u"expired on"_s);
        person.miss(u"value problem"_s);
    }

    void manyEmptyValuesDoNotHideAPlaceholder()
    {
        QString lines;
        for (int number = 0; number < 21; ++number)
            lines += u"SETTING_%1=\n"_s.arg(number);
        test::Visitor &person = visit(u"/new?justification=j&ref="_s + m_refs[0], u"developer"_s);
        person.press(u"Paste .env…"_s);
        person.type(u"Lines"_s, lines + u"Z_PASS=changeme"_s);
        person.press(u"Add keys"_s);
        person.press(u"Create request"_s);
        person.press(u"Write empty values"_s);
        person.see(u"Z_PASS: looks like a placeholder"_s);
        person.press(u"Go back"_s);
        QCOMPARE(broker().count("access_requests WHERE status = 'pending'"), 0);
    }

    void badValueIsCaughtInTheFormAndThroughALink_data()
    {
        QTest::addColumn<QByteArray>("value");
        QTest::addColumn<QString>("text");
        const QByteArray pem = certificateValidFor(-1, 300);
        QTest::newRow("trailing line break") << "tulip\n"_ba << u"ends with a line break"_s;
        QTest::newRow("leading line break") << "\ntulip"_ba << u"starts with a line break"_s;
        QTest::newRow("space") << "tulip "_ba << u"starts or ends with a space"_s;
        QTest::newRow("invisible")
            << u"tu\u200blip"_s.toUtf8() << u"contains invisible characters"_s;
        QTest::newRow("quotes") << R"("tulip")"_ba << u"is wrapped in quotes"_s;
        QTest::newRow("byte order mark") << "\xef\xbb\xbftulip"_ba << u"byte order mark"_s;
        QTest::newRow("UTF-16") << "\xff\xfet\0u\0"_ba << u"UTF-16"_s;
        QTest::newRow("placeholder") << "changeme"_ba << u"looks like a placeholder"_s;
        QTest::newRow("JSON") << R"({"user": "shop",})"_ba << u"cannot be parsed"_s;
        QTest::newRow("PEM on one line")
            << pem.trimmed().replace('\n', ' ') << u"missing line breaks"_s;
        QTest::newRow("escaped PEM")
            << pem.trimmed().replace('\n', "\\n") << u"instead of line breaks"_s;
        QTest::newRow("expired") << test::expiredCertificate() << u"expired on 2020-03-01"_s;
        QTest::newRow("not valid yet") << certificateValidFor(5, 300) << u"is not valid until"_s;
        QTest::newRow("expires soon") << certificateValidFor(-300, 5) << u"expires soon"_s;
    }

    void badValueIsCaughtInTheFormAndThroughALink()
    {
        QFETCH(const QByteArray, value);
        QFETCH(const QString, text);
        // Kubernetes also accepts values that aren't UTF-8.
        test::Visitor &person =
            visit(u"/new?ref=shop/tls&provider=kubernetes&key=K&justification=j"_s, u"developer"_s);
        const int before = broker().count("access_requests");
        loadFile(value);
        expectQuestion(u"Create request"_s, text);
        QCOMPARE(broker().count("access_requests"), before);
        person.press(u"Create request"_s);
        person.press(u"Send anyway"_s);
        person.see(u"Withdraw…"_s);
        QCOMPARE(broker().count("access_requests"), before + 1);

        const test::Reply made = broker().post(
            u"/api/v1/requests"_s, u"developer"_s,
            R"({"target_provider_type":"kubernetes","target_secret_ref":"shop/ca","justification":"j",
                "key_values":{"K":{"ask":{"link":true}}}})");
        const QString path = u"/api/v1/requests/"_s + made.object()["id"_L1].toString();
        const QUrl link(broker()
                            .post(path + u"/links"_s, u"developer"_s, R"({"key_name":"K"})")
                            .object()["url"_L1]
                            .toString());
        // The rows together exceed one server's rate limit for links, so each gets its own.
        const auto server = broker().startAnother();
        person.open(server->url() + u"/enter#"_s + link.fragment());
        loadFile(value);
        expectQuestion(u"Send value"_s, text);
        person.press(u"Send value"_s);
        person.press(u"Send anyway"_s);
        person.see(u"Value sent"_s);
        QVERIFY(broker().get(path, u"approver"_s).body.contains(text.toUtf8()));
    }

    void emptyValueNeedsOnlyOneConfirmation()
    {
        test::Visitor &person =
            visit(u"/new?ref=shop/staging/a&key=PASSWORD&justification=j"_s, u"developer"_s);
        person.press(u"Create request"_s);
        person.press(u"Write empty value"_s);
        person.see(u"Withdraw…"_s);
    }

    void lostResponseToAConfirmedValueCreatesNoDuplicate()
    {
        test::Visitor &person =
            visit(u"/new?ref=shop/staging/a&key=PASSWORD&justification=lost"_s, u"developer"_s);
        person.type(u"Value"_s, u"changeme"_s);
        person.press(u"Create request"_s);
        person.see(u"PASSWORD: looks like a placeholder"_s);
        person.checkLayout(u"value-question"_s);
        person.browser.evaluate(uR"(
            const real = fetch;
            window.fetch = async (url, options) => {
                const reply = await real(url, options);
                return url.href.endsWith('/requests') && !window.isOnline ? Promise.reject(new TypeError()) : reply;
            };)"_s);
        person.press(u"Send anyway"_s);
        person.see(u"The server is not responding."_s);
        person.expect(u"window.isOnline = true"_s);
        person.press(u"Create request"_s);
        person.see(u"Withdraw…"_s);
        QCOMPARE(broker().count("access_requests WHERE justification = 'lost'"), 1);
    }

    void correctionChecksOnlyTheNewValue()
    {
        const QString id = m_fixture->submit(
            u"developer"_s, m_refs[0], QJsonObject{{u"A"_s, u"changeme"_s}, {u"B"_s, u"tulip"_s}});
        test::Visitor &person = visit(u"/requests/"_s + id, u"developer"_s);
        person.press(u"Correct…"_s);
        person.type(u"Value"_s, u"tulip "_s);
        expectQuestion(u"Submit correction"_s, u"B: starts or ends with a space"_s);
        QCOMPARE(broker().statusOf(id), u"pending"_s);
        person.type(u"Value"_s, u"rose"_s);
        person.press(u"Submit correction"_s);
        person.see(u"Show original request"_s);
    }

    void suspiciousValueFromColleagueNeedsConfirmation()
    {
        const QJsonObject ask{{u"ask"_s, QJsonObject{{u"email"_s, u"carla@example.org"_s}}}};
        m_fixture->submit(u"developer"_s, m_refs[0], QJsonObject{{u"PIN"_s, ask}});
        test::Visitor &person = visit(u"/"_s, u"carla"_s);
        person.press(u"Enter value…"_s);
        person.type(u"Value"_s, u"4711\n"_s);
        expectQuestion(u"Send value"_s, u"PIN: ends with a line break"_s);
        person.type(u"Value"_s, u"4711"_s);
        person.press(u"Send value"_s);
        person.see(u"You entered a value for “PIN”."_s);
    }

    void parameterChangeWithoutKeySetsSingleValue()
    {
        const QStringList valueKey{u"value"_s};
        test::PlayedStore store(
            broker(), u"app"_s,
            {{u"/app/TITLE"_s, {.keys = valueKey, .form = u"text"_s}},
             {u"/app/JSON"_s, {.keys = {u"USER"_s}}},
             {u"/app/BROKEN"_s,
              {.keys = valueKey, .form = u"text"_s, .jsonError = u"unexpected end"_s}}},
            u"aws-params"_s);
        test::Visitor &person = openParameterForm(store, u"/app/TITLE"_s);
        person.see(u"In AWS Parameter Store · app"_s);
        person.expect(u"all('[name=key], .tools button, .key-offers button').length === 0"_s);
        person.miss(u"will fail"_s);
        person.type(u"Value"_s, u"changeme"_s);
        expectQuestion(u"Create request"_s, u"Value: looks like a placeholder"_s);
        person.type(u"Value"_s, u"tulip-4711"_s);
        person.checkLayout(u"parameter-form"_s);
        person.press(u"Create request"_s);
        person.see(u"Withdraw…"_s);
        QCOMPARE(keysOfNewestRequest(), u"value"_s);

        person.open(m_fixture->directUrl +
                    u"/new?justification=j&action=rotate&key=PASSWORD&secret="_s +
                    store.idOf(u"/app/TITLE"_s));
        // The form is shown before the linked secret has loaded.
        person.see(u"In AWS Parameter Store · app"_s);
        person.press(u"Create request"_s);
        person.expect(u"front.matches('dialog') && front.innerText.includes('will fail')"_s);

        for (const QString &ref : {u"/app/JSON"_s, u"/app/BROKEN"_s}) {
            openParameterForm(store, ref).type(u"Value"_s, u"tulip-4711"_s);
            person.press(u"Create request"_s);
            person.see(u"Enter a key name for this value."_s);
        }

        const QString newParameter =
            u"/new?justification=j&provider=aws-params&cluster=app&ref=/app/"_s;
        visit(newParameter + u"NEW"_s, u"developer"_s).type(u"Value"_s, u"tulip-4711"_s);
        person.press(u"Create request"_s);
        person.see(u"Withdraw…"_s);
        QCOMPARE(keysOfNewestRequest(), u"value"_s);

        // Ctrl+Enter submits before the form has had time to show the warning.
        visit(newParameter + u"OTHER"_s, u"developer"_s).type(u"Value"_s, u"tulip-4711"_s);
        person.type(u"Key"_s, u"PASSWORD"_s);
        person.pressKey(u"\uE009\uE007"_s);
        person.expect(
            u"front.matches('dialog') && front.innerText.includes('This creates a JSON object')"_s);
        person.press(u"Use these keys"_s);
        person.see(u"Withdraw…"_s);
        QCOMPARE(keysOfNewestRequest(), u"PASSWORD"_s);
    }
};

QTEST_GUILESS_MAIN(TestWebChecks)
#include "tst_web_checks.moc"
