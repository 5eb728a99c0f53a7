// AWS Parameter Store from sbctl, with a real server and agent: one name per parameter, prefixes
// that start with a slash, and single values without a key.
#include "tests/cli/sbctl_fixture.h"
#include "tests/cli/text_checks.h"
#include "tests/support/fakes/aws_parameters_server.h"
#include "tests/support/programs/agent_process.h"
#include "tests/support/programs/terminal.h"
#include "tests/support/services/postgres_fixture.h"

#include <list>

#include <QDir>
#include <QJsonObject>

using namespace Qt::StringLiterals;
using namespace sb::test;

class TestSbctlParameters : public QObject
{
    Q_OBJECT

    const QString m_password = u"/shop/prod/DB_PASSWORD"_s;
    const QString m_developer = u"developer"_s;
    std::unique_ptr<AwsParametersServer> m_parameters;
    /// A store whose agent doesn't report key names.
    std::unique_ptr<AwsParametersServer> m_unreported;
    std::unique_ptr<SbctlFixture> m_fixture;
    QTemporaryDir m_files;
    std::list<AgentProcess> m_agents;

    SbctlRun admin(const QString &line) { return m_fixture->runLine(u"admin"_s, line); }

    /// Returns the exit code, followed by both output streams.
    QString outputOf(const QString &line)
    {
        const SbctlRun run = admin(line);
        return run.ending() + QString::fromUtf8(run.out);
    }

    QString value(const QByteArray &query)
    {
        return sqlValue(m_fixture->programs.databaseUrl(), query);
    }

    std::unique_ptr<Terminal> open(const QString &line)
    {
        return std::make_unique<Terminal>(programPath(u"sbctl"_s), QProcess::splitCommand(line),
                                          m_fixture->environmentOf(u"admin"_s));
    }

    void startAgent(const QString &type, const QString &store, std::map<QString, QString> settings)
    {
        const QString identity = m_fixture->runtimeDirectory(store) + u"/identity"_s;
        VERIFY_MATCH(outputOf(u"agent create %2 --provider %1 --store %2 --identity-file %3"_s.arg(
                         type, store, identity)),
                     u"^0 "_s);
        settings.insert({{u"SB_CP_ENDPOINT"_s, m_fixture->server},
                         {u"SB_INSECURE_TRANSPORT"_s, u"true"_s},
                         {u"SB_IDENTITY_FILE"_s, identity},
                         {u"SB_LOCAL_ADDR"_s, u"127.0.0.1:0"_s},
                         {u"SB_CLAIM_INTERVAL"_s, u"100ms"_s},
                         {u"SB_CLUSTER_NAME"_s, store}});
        m_agents.emplace_back(settings);
        QTRY_COMPARE(value("SELECT count(*) FROM stores").toLongLong(), std::ssize(m_agents));
        VERIFY_MATCH(outputOf(u"job discover %1 --store %2 --wait"_s.arg(type, store)), u"^0 "_s);
    }

private Q_SLOTS:

    void initTestCase()
    {
        m_parameters = std::make_unique<AwsParametersServer>();
        for (const QString &name : {m_password, u"/shop/production/TOKEN"_s, u"/shop/dev/TOKEN"_s,
                                    u"/hr/prod/TOKEN"_s, u"/crm/prod/TOKEN"_s})
            m_parameters->put(name, "old");
        m_parameters->put(u"/shop/dev/json"_s, R"({"A":"1"})");
        m_parameters->put(u"/shop/dev/broken"_s, R"({"A":"1",})");
        QVERIFY(QDir(m_files.path()).mkpath(u"hr/prod"_s));
        QFile file(m_files.filePath(u"hr/prod/db.json"_s));
        QVERIFY(file.open(QIODevice::WriteOnly) && file.write("{}") == 2 && file.flush());
        m_fixture = std::make_unique<SbctlFixture>(
            ProgramFixture::Environment{{u"SB_RATE_LIMIT"_s, u"0"_s}});
        m_fixture->login(u"admin"_s);
        m_fixture->login(m_developer);
        runSql(m_fixture->programs.databaseUrl(),
               "UPDATE workflow_definitions SET min_approvers = 0");
        startAgent(u"aws-params"_s, u"params"_s, m_parameters->settings());
        startAgent(u"file"_s, u"files"_s, {{u"SB_FILE_ROOT"_s, m_files.path()}});
        m_unreported = std::make_unique<AwsParametersServer>();
        auto settings = m_unreported->settings();
        settings[u"SB_REPORT_KEY_NAMES"_s] = u"false"_s;
        startAgent(u"aws-params"_s, u"unreported"_s, settings);
    }

    void cleanupTestCase()
    {
        m_agents.clear();
        m_fixture.reset();
        m_unreported.reset();
        m_parameters.reset();
    }

    void alternativeNameSpellingsCannotBypassGrantScope()
    {
        const QString email = value("SELECT email FROM users WHERE email LIKE 'developer%'");
        VERIFY_MATCH(outputOf(u"grant remove %1 developer"_s.arg(email)), u"^0 "_s);
        VERIFY_MATCH(
            outputOf(
                u"grant add %1 developer --scope secret_ref_prefix=/shop/dev/ --yes"_s.arg(email)),
            u"^0 "_s);
        const auto request = [&](const QString &name) {
            return m_fixture
                ->run(m_developer,
                      {u"request"_s, u"read"_s, u"aws-params"_s, name, u"--reason"_s, u"test"_s})
                .ending();
        };
        const QString arn = u"arn:aws:ssm:eu-central-1:111122223333:parameter"_s + m_password;
        const QString suggestion = u"(?s)^[1-9].*“%1”"_s.arg(m_password);
        for (const QString &name :
             QStringList{m_password + u":1"_s, m_password + u":live"_s, arn, u' ' + m_password,
                         m_password + u' ', m_password.sliced(1), u'/' + m_password})
            VERIFY_MATCH(request(name), suggestion);
        for (const QString &name : QStringList{m_password + u":1"_s, arn})
            VERIFY_MATCH(m_fixture->run(m_developer, {u"read"_s, name}).ending(), suggestion);
        VERIFY_MATCH(request(m_password), u"^[1-9].*permission secret\\.request"_s);
        VERIFY_MATCH(request(u"/shop/dev/../prod/DB_PASSWORD"_s), u"^[1-9].*path segment"_s);
        VERIFY_MATCH(request(u"/aws/reference/secretsmanager/shop"_s),
                     u"^[1-9].*/aws/ are reserved"_s);
        // Even for somebody who may read everything.
        VERIFY_MATCH(
            outputOf(u"request read aws-params /aws/reference/secretsmanager/shop --reason x"_s),
            u"^[1-9].*/aws/ are reserved"_s);
        QCOMPARE(value("SELECT count(*) FROM access_requests"), u"0"_s);
        VERIFY_MATCH(request(u"/shop/dev/TOKEN"_s), u"^0 "_s);
    }

    void aSingleValueNeedsNoKey()
    {
        const auto change = open(u"change %1 --reason rotation"_s.arg(m_password));
        for (const char *prompt : {"New value: ", "again: "}) {
            QVERIFY2(change->hasNext(prompt), change->shown());
            change->type("fresh\n");
        }
        QTRY_COMPARE(m_parameters->content(m_password), "fresh"_ba);
        QCOMPARE(admin(u"read %1 --reason check"_s.arg(m_password)).out, "fresh"_ba);
        QCOMPARE(
            admin(u"run --secret %1 --env P=value --reason check -- printenv P"_s.arg(m_password))
                .out,
            "fresh\n"_ba);
        QCOMPARE(admin(u"read /shop/dev/json --reason check"_s).out, "A=1\n"_ba);
        // A read reports the keys, so the changes below don't depend on how long a lookup takes.
        QCOMPARE(admin(u"read /shop/dev/broken --reason check"_s).exitCode, 0);
        for (const QString &name : {u"json"_s, u"broken"_s}) {
            const auto other = open(u"change params:/shop/dev/%1 --reason x"_s.arg(name));
            QVERIFY2(other->has("Key to change"), other->shown());
        }
    }

    void readOutputsExactValueEvenIfKeysAreUnknown_data()
    {
        QTest::addColumn<QString>("store");
        QTest::addColumn<QByteArray>("content");
        QTest::addColumn<QString>("options");
        QTest::addColumn<QByteArray>("expected");
        const QString hidden = u"unreported"_s;
        const QString reported = u"params"_s;
        const QByteArray pem = "-----BEGIN KEY-----\r\nYWJj\n-----END KEY-----\n";
        const QByteArray json = R"({"A":"1","value":"2"})";
        QTest::newRow("password") << hidden << "s3cret"_ba << QString() << "s3cret"_ba;
        QTest::newRow("several lines") << hidden << pem << QString() << pem;
        QTest::newRow("malformed JSON")
            << reported << "{\"A\":1,}"_ba << QString() << "{\"A\":1,}"_ba;
        QTest::newRow("not discovered yet") << reported << "s3cret"_ba << QString() << "s3cret"_ba;
        QTest::newRow("JSON") << hidden << json << QString() << "A=1\nvalue=2\n"_ba;
        QTest::newRow("JSON with one member")
            << hidden << R"({"A":"1"})"_ba << QString() << "A=1\n"_ba;
        QTest::newRow("JSON with only the member value")
            << reported << R"({"value":"1"})"_ba << QString() << "value=1\n"_ba;
        QTest::newRow("named member") << hidden << json << u"--key A"_s << "1"_ba;
        QTest::newRow("named value") << hidden << json << u"--key value"_s << json;
        QTest::newRow("-o json") << hidden << "abc"_ba << u"-o json"_s
                                 << "{\"value\":\"YWJj\"}\n"_ba;
        QTest::newRow("-o env") << hidden << "abc"_ba << u"-o env"_s << "value='abc'\n"_ba;
    }

    void readOutputsExactValueEvenIfKeysAreUnknown()
    {
        QFETCH(QString, store);
        QFETCH(QByteArray, content);
        QFETCH(QString, options);
        QFETCH(QByteArray, expected);
        // A read reports the keys, so each one gets a new parameter.
        const auto read = [&](const QString &destination) {
            const QString name = u"/new/"_s + QUuid::createUuid().toString(QUuid::Id128);
            (store == "params"_L1 ? m_parameters : m_unreported)->put(name, content);
            return admin(u"read %1:%2 --reason x %3 %4"_s.arg(store, name, options, destination));
        };
        const SbctlRun piped = read({});
        VERIFY_MATCH(piped.ending(), u"^0 "_s);
        QCOMPARE(piped.out, expected);

        const QTemporaryDir folder;
        QFile file(folder.filePath(u"out"_s));
        VERIFY_MATCH(read(u"--out "_s + file.fileName()).ending(), u"^0 "_s);
        QVERIFY(file.open(QIODevice::ReadOnly));
        QCOMPARE(file.readAll(), expected);
    }

    void keyNameIsPrintedForTerminalsRevealCommandAndOtherStores()
    {
        m_unreported->put(u"/new/plain"_s, "s3cret");
        const auto terminal = open(u"read unreported:/new/plain --reason x --yes"_s);
        QVERIFY2(terminal->has("value=s3cret"), terminal->shown());

        const QString id =
            admin(u"request read aws-params /new/plain --store unreported --reason x -o json"_s)
                .json()[u"id"]
                .toString();
        VERIFY_MATCH(outputOf(u"request watch "_s + id), u"^0 "_s);
        QCOMPARE(admin(u"reveal "_s + id).out, "value=s3cret\n"_ba);

        QFile file(m_files.filePath(u"single.json"_s));
        QVERIFY(file.open(QIODevice::WriteOnly) && file.write(R"({"value":"1"})") > 0 &&
                file.flush());
        QCOMPARE(admin(u"read files:single --reason x"_s).out, "value=1\n"_ba);
    }

    void unsupportedChangesAreRejectedBeforeCreatingRequest()
    {
        const QString before = value("SELECT count(*) FROM access_requests");
        const QString change = u"change params:/shop/dev/TOKEN --reason x "_s;
        for (const QByteArray &input : {""_ba, "{{ssm:other}}"_ba, "\xff"_ba})
            VERIFY_MATCH(
                m_fixture
                    ->runLine(u"admin"_s, change + u"--allow-empty --value-stdin value"_s, input)
                    .ending(),
                u"(?s)^[1-9].*AWS Parameter Store"_s);
        VERIFY_MATCH(outputOf(u"delete params:/shop/dev/TOKEN --reason x --yes"_s),
                     u"(?s)^[1-9].*restore"_s);
        QCOMPARE(value("SELECT count(*) FROM access_requests"), before);
        VERIFY_MATCH(outputOf(change + u"--generate value --length 30"_s), u"^0 "_s);
        QTRY_COMPARE(m_parameters->content(u"/shop/dev/TOKEN"_s).size(), 30);
    }

    void usingSsmAsStoreTypeSuggestsAwsParams()
    {
        for (const QString &line :
             {u"request read %1 /shop/dev/TOKEN --reason x"_s, u"job discover %1"_s,
              u"agent create for-%1 --provider %1 --store new"_s}) {
            for (const QString &type : {u"aws-ssm"_s, u"ssm"_s})
                VERIFY_MATCH(outputOf(line.arg(type)),
                             u"For AWS Parameter Store, use “?aws-params"_s);
        }
    }

    void storeNameUsedByAnotherTypeCausesWarning()
    {
        int count = 0;
        const auto create = [&](const QString &type, const QString &store) {
            return outputOf(
                u"agent create new-%1 --provider %2 --store %3"_s.arg(++count).arg(type, store));
        };
        VERIFY_MATCH(create(u"aws-params"_s, u"files"_s), u"(?s)^6 .*file .*“files”"_s);
        VERIFY_MATCH(create(u"other"_s, u"files"_s), u"(?s)^6 .*file .*“files”"_s);
        VERIFY_MATCH(create(u"vault"_s, u"params"_s), u"(?s)^6 .*aws-params .*“params”"_s);
        const QString noWarning = u"(?s)^0 (?!.*Warning)"_s;
        VERIFY_MATCH(create(u"aws-params"_s, u"params"_s), noWarning);
        VERIFY_MATCH(create(u"aws-params"_s, u"unused"_s), noWarning);
        // The older types can share a name.
        VERIFY_MATCH(create(u"vault"_s, u"files"_s), noWarning);
    }

    void prefixWithoutLeadingSlashIsRejected()
    {
        const QString email = value("SELECT email FROM users WHERE email LIKE 'developer%'");
        VERIFY_MATCH(outputOf(u"project create hr"_s), u"^0 "_s);
        VERIFY_MATCH(outputOf(u"environment create hr prod"_s), u"^0 "_s);
        VERIFY_MATCH(outputOf(u"workflow create unused --min-approvers 1"_s), u"^0 "_s);
        const QString place = u"provider_type=aws-params,secret_ref_prefix=hr/prod/"_s;
        const QString scope = u"%1 provider_type=aws-params %1 secret_ref_prefix=hr/prod/"_s;
        for (const QString &line :
             QStringList{u"environment set-targets hr/prod --target "_s + place,
                         u"policy create hr --workflow unused "_s + scope.arg(u"--match"_s),
                         u"grant add %1 approver "_s.arg(email) + scope.arg(u"--scope"_s),
                         u"job discover aws-params --store params --scope hr/prod/"_s,
                         u"protect params:hr/prod/ --approver "_s + email})
            VERIFY_MATCH(outputOf(line), u"(?s)^[1-9].*start with a slash.*“/hr/prod/”"_s);
    }

    void rulePrefixWithoutLeadingSlashCausesWarning()
    {
        VERIFY_MATCH(outputOf(u"workflow create strict --min-approvers 1"_s), u"^0 "_s);
        const QString create =
            u"policy create %1 --workflow strict --match secret_ref_prefix=%2 --yes"_s;
        // The first rule covers a file, and the second covers nothing.
        for (const QString &team : {u"hr"_s, u"crm"_s}) {
            const QString rooted = u"“/%1/prod/”"_s.arg(team);
            VERIFY_MATCH(outputOf(create.arg(team, team + u"/prod/"_s)), u"(?s)^0 .*"_s + rooted);
            VERIFY_MATCH(outputOf(u"policy lint"_s), u"(?s)^0 .*"_s + rooted);
            VERIFY_MATCH(outputOf(u"doctor"_s), rooted);
        }
        VERIFY_MATCH(outputOf(create.arg(u"hr-parameters"_s, u"/hr/prod/"_s)), u"^0 "_s);
        for (const QString &line : {u"policy lint"_s, u"doctor"_s})
            QVERIFY(!outputOf(line).contains(u"start with a slash"_s));
    }

    void protectingFolderDoesNotAffectSiblingWithSamePrefix()
    {
        const QString email = value("SELECT email FROM users WHERE email LIKE 'approver%'");
        VERIFY_MATCH(outputOf(u"protect /shop/prod --yes --approver "_s + email), u"^0 "_s);
        const auto statusOf = [&](const QString &name) {
            return admin(u"change %1 --generate value --reason x -o json"_s.arg(name))
                .json()[u"status"]
                .toString();
        };
        QCOMPARE(statusOf(m_password), u"pending"_s);
        VERIFY_MATCH(statusOf(u"/shop/production/TOKEN"_s), u"approved|executed"_s);
    }
};

QTEST_GUILESS_MAIN(TestSbctlParameters)
#include "tst_sbctl_parameters.moc"
