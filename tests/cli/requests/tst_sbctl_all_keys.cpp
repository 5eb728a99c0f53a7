// What `--all` covers, and which variables `sbctl run` sets, with a real server and agents.
#include "tests/cli/requests/folder_site.h"
#include "tests/support/fakes/kubernetes_server.h"
#include "tests/support/fakes/kv2_server.h"

using namespace Qt::StringLiterals;
using namespace sb::test;

class TestSbctlAllKeys : public QObject
{
    Q_OBJECT

    Kv2Server m_vault;
    KubernetesServer m_cluster;
    QTemporaryDir m_dir;
    std::unique_ptr<FolderSite> m_site;

    QString run(const QString &line) { return m_site->run(line); }

    /// Makes the server's knowledge of all keys an hour older.
    void ageKeys()
    {
        const QString url = m_site->sbctl.programs.databaseUrl();
        runSql(url, "UPDATE secrets SET keys_known_at = keys_known_at - interval '1 hour'");
        runSql(url, "UPDATE sync_jobs SET created_at = created_at - interval '1 hour'");
    }

    QString newestKeys()
    {
        return m_site->sql(
            u"SELECT target_keys::text FROM access_requests ORDER BY created_at DESC LIMIT 1"_s);
    }

    static QByteArray numberedKeys(int count, const QByteArray &form, const QByteArray &separator)
    {
        QByteArrayList all;
        for (int at = 1; at <= count; ++at)
            all.append(QByteArray(form).replace('#', QByteArray::number(at)));
        return all.join(separator);
    }

private Q_SLOTS:

    void initTestCase()
    {
        m_site = std::make_unique<FolderSite>();
        // Each parameter's value is its name, without the leading slash.
        for (const QString &name :
             u"nested/API_URL nested/db/user nested/db/replica/user only/db/user "
             u"case/TF_VAR_db_password case/http_proxy case/api.url odd/PATH odd/2fa-secret "
             u"odd/ENV odd/LD_SDK_KEY web/DB_URL jobs/DB_URL jobs/QUEUE twins/db/user "
             u"twins/DB_USER import/db/user shop/prod/db/user shop/prod/cache/user"_s.split(u' '))
            m_site->parameters.put(u'/' + name, name.toUtf8());
        m_site->azure.put(u"prod-db-url"_s, "old");
        m_site->google.put(u"live_DB_URL"_s, "old");
        m_vault.put("kv/data/app", R"({"USER":"shop","logLevel":"debug"})");
        m_vault.put("kv/data/growing", R"({"A":"1"})");
        m_vault.put("kv/data/unreachable", R"({"A":"1"})");
        m_vault.put("kv/data/risky", R"({"A":"1","LD_PRELOAD":"x","ENV":"dev"})");
        m_vault.put("kv/data/unusable", R"({"A":"1","a\nb":"2"})");
        m_vault.put("kv/data/large", '{' + numberedKeys(201, R"("K#":"#")", ",") + '}');
        m_vault.put("kv/data/joint/db", R"({"PASSWORD":"old","LEGACY":"1","HOST":"db"})");
        m_vault.put("kv/data/joint/api", R"({"PASSWORD":"old","LEGACY":"1"})");
        m_site->azure.put(u"app-on"_s, "on");
        m_site->azure.put(u"app-off"_s, "off",
                          {{u"attributes"_s, QJsonObject{{u"enabled"_s, false}}}});
        for (const QString &name : {u"app-on"_s, u"app-off"_s, u"app-paused"_s})
            m_site->google.put(name, name.toUtf8());
        m_site->google.setState(u"app-off"_s, 1, u"DISABLED"_s);
        m_site->google.setState(u"app-paused"_s, 1, u"DISABLED"_s);
        m_site->google.setMembers(u"app-new"_s);
        m_site->google.setMembers(u"empty-one"_s);
        m_cluster.put(u"shop/tls"_s, {{u"tls.crt"_s, "certificate"}, {u"HOST"_s, "shop"}});
        m_site->start();
        m_site->startAgent(u"vault"_s, u"bao"_s,
                           {{u"SB_VAULT_ADDR"_s, m_vault.url().toString()},
                            {u"SB_VAULT_TOKEN"_s, QString::fromLatin1(m_vault.token())}});
        const QString config =
            u"current-context: c\ncontexts: [{name: c, context: {cluster: c, user: u}}]\n"
            u"clusters: [{name: c, cluster: {server: '%1'}}]\n"
            u"users: [{name: u, user: {token: '%2'}}]\n"_s.arg(
                m_cluster.url().toString(), QString::fromLatin1(m_cluster.token()));
        m_site->startAgent(
            u"kubernetes"_s, u"cluster"_s,
            {{u"SB_KUBERNETES_CONFIG"_s, writeFile(m_dir.path(), u"config"_s, config.toUtf8())}});
    }

    void cleanupTestCase() { m_site.reset(); }

    void runSetsVariables_data()
    {
        QTest::addColumn<QString>("options");
        QTest::addColumn<QString>("variables");
        QTest::addColumn<QString>("values");
        const auto row = [](const char *options, const char *variables, const char *values) {
            QTest::newRow(options) << QString::fromUtf8(options) << QString::fromUtf8(variables)
                                   << QString::fromUtf8(values);
        };
        row("/nested/ --all", "API_URL DB_USER DB_REPLICA_USER",
            "nested/API_URL nested/db/user nested/db/replica/user");
        row("/nested/ --key db/user --env U=DB_USER", "DB_USER U", "nested/db/user nested/db/user");
        row("/case/ --all", "TF_VAR_db_password TF_VAR_DB_PASSWORD API_URL",
            "case/TF_VAR_db_password case/TF_VAR_db_password case/api.url");
        row("/case/ --key Http_Proxy", "Http_Proxy http_proxy HTTP_PROXY",
            "case/http_proxy case/http_proxy case/http_proxy");
        row("/case/TF_VAR_db_password", "TF_VAR_db_password TF_VAR_DB_PASSWORD",
            "case/TF_VAR_db_password case/TF_VAR_db_password");
        row("/case/http_proxy --secret bao:app --env http_proxy=USER", "http_proxy HTTP_PROXY",
            "shop case/http_proxy");
        row("/odd/ --all --env UPLOADS=PATH --env TOTP=2FA_SECRET --env ENV=ENV",
            "UPLOADS TOTP ENV LD_SDK_KEY", "odd/PATH odd/2fa-secret odd/ENV odd/LD_SDK_KEY");
        row("/odd/ --key ENV", "ENV", "odd/ENV");
        row("/web/ --secret /jobs/ --env JOBS_DB_URL=DB_URL --all", "DB_URL JOBS_DB_URL QUEUE",
            "web/DB_URL jobs/DB_URL jobs/QUEUE");
        row("/web/ --secret /jobs/ --key QUEUE --all", "DB_URL QUEUE", "web/DB_URL jobs/QUEUE");
        row("/twins/ --all --env OTHER=db/user", "DB_USER OTHER", "twins/DB_USER twins/db/user");
        row("bao:app --all", "USER logLevel", "shop debug");
        row("bao:app --secret bao:growing --all --together", "logLevel A", "debug 1");
        row("bao:large --all", "K1 K100 K101 K99 K201", "1 100 101 99 201");
        row("bao:large --secret bao:app --all --together", "K1 K99 USER", "1 99 shop");
        row("cluster:shop/tls --all --env CERT=tls.crt", "CERT HOST", "certificate shop");
    }

    void runSetsVariables()
    {
        QFETCH(QString, options);
        QFETCH(QString, variables);
        QFETCH(QString, values);
        VERIFY_MATCH(run(u"run --reason x --secret %1 -- printenv %2"_s.arg(options, variables)),
                     u"(?s)^0 .*\n%1\n$"_s.arg(values.replace(u' ', u'\n')));
    }

    void refusalCreatesNoRequest_data()
    {
        QTest::addColumn<QString>("line");
        QTest::addColumn<QString>("expected");
        const auto row = [](const char *line, const char *expected) {
            QTest::newRow(line) << QString::fromUtf8(line) << QString::fromUtf8(expected);
        };
        for (const char *part : {"NAME=PATH", "NAME=2fa-secret", "NAME=ENV"})
            QTest::newRow(part) << u"run --secret /odd/ --all -- true"_s
                                << QString(u"^125 .*--env "_s + QString::fromUtf8(part));
        row("run --secret /twins/ --all -- true", "^125 .*also sets the variable DB_USER");
        row("run --secret /jobs/ --all --env QUEUE=DB_URL -- true", "^125 .*also sets");
        row("run --secret /jobs/ --all --key QUEUE -- true", "^125 .*no --key after it");
        row("run --secret /web/ --env LD_LIBRARY_PATH=DB_URL -- true", "^125 .*which code runs");
        row("run --secret /web/ --env ld_audit=DB_URL -- true", "^125 .*which code runs");
        row("run --secret /web/ --env LD_PRELOAD_64=DB_URL -- true", "^125 .*which code runs");
        row("run --secret bao:risky --all -- true", "^125 .*NAME=ENV.*NAME=LD_PRELOAD");
        row("run --secret cluster:shop/tls --all -- true", "^125 .*--env NAME=tls.crt");
        row("run --secret bao:unusable --all -- true", "^125 .*can't be used in a request");
        row("run --secret google:empty-* --all -- true", "^125 .*Every secret in .* is disabled");
        row("change bao:app --generate A --secret bao:growing", "^2 .*must be followed by --key");
        row("change bao:app USER --secret bao:growing --generate A", "^2 .*as arguments");
        row("change bao:app --generate A --secret bao:kv//app --generate B", "^2 .*twice");
        row("change bao:app --generate A --secret cluster:shop/tls --generate B",
            "^1 .*different stores");
        row("change bao:app --generate A --secret bao:growing --generate B=hunter2",
            "^2 .*shell history");
        row("change bao:app --generate A --secret bao:growing --ask-link B", "^2 .*can't be used");
        row("change bao:app --env-file a --env-file b", "^2 .*once per secret");
        row("change bao:growing --generate A --secret bao:app --generate loglevel",
            "^6 .*bao:app:.*no key “loglevel”");
        row("run --secret bao:nothing --all -- true", "^125 .*No agent has discovered");
        row("run --secret azure:prod-db-url --all -- true", "^125 .*--env NAME=value");
        row("run --secret azure:prod* --all -- true", "^125 .*Did you mean “azure:prod-\\*”");
        row("change google:live* --generate A", "^2 .*Did you mean “google:live_\\*”");
        row("change /twins/ --generate DB_USER", "^2 .*matches both");
        row("change params:/only A B", "^2 .*Did you mean the folder “params:/only/”");
        row("copy /nested/ azure:copy-* --all", "^2 .*subfolders such as “db/”");
    }

    void refusalCreatesNoRequest()
    {
        QFETCH(QString, line);
        QFETCH(QString, expected);
        const int before = m_site->requestCount();
        VERIFY_MATCH(run(line.insert(line.indexOf(u' '), u" --reason x"_s)), u"(?s)"_s + expected);
        QCOMPARE(m_site->requestCount(), before);
    }

    void copyAndImportReachSubfolders()
    {
        VERIFY_MATCH(run(u"copy /nested/ params:/copy/ --all --reason x --wait --yes"_s), u"^0 "_s);
        QCOMPARE(m_site->parameters.content(u"/copy/db/replica/user"_s),
                 "nested/db/replica/user"_ba);
        VERIFY_MATCH(run(u"change /import/ --reason x --wait --env-file "_s +
                         m_site->fileWith("DB_USER=ada\n")),
                     u"^0 "_s);
        QCOMPARE(m_site->parameters.content(u"/import/db/user"_s), "ada"_ba);
        QVERIFY(m_site->parameters.versions(u"/import/DB_USER"_s).empty());
    }

    void correctionAcceptsKeyOfSubfolder()
    {
        VERIFY_MATCH(
            run(u"change /shop/prod/ --generate DB_USER --generate cache/user --reason x"_s),
            u"^0 "_s);
        const QString id = m_site->pending().value(0);
        VERIFY_MATCH(
            run(u"request correct %1 --value-file DB_USER=%2"_s.arg(id, m_site->fileWith("ada"))),
            u"^0 "_s);
        m_site->approve(m_site->pending());
        VERIFY_MATCH(run(u"request watch "_s + id), u"^0 "_s);
        QCOMPARE(m_site->parameters.content(u"/shop/prod/db/user"_s), "ada"_ba);
    }

    void keyAddedInTheStoreIsNeverLeftOut()
    {
        const QString line = u"run --secret bao:growing --all --reason x -- printenv A "_s;
        VERIFY_MATCH(run(line), u"(?s)^0 .*\n1\n$"_s);
        // The server's list is too recent to be refreshed, so only the read finds this key.
        m_vault.put("kv/data/growing", R"({"A":"1","B":"2"})");
        VERIFY_MATCH(run(line), u"(?s)^125 .*now also has B"_s);
        VERIFY_MATCH(run(line + u'B'), u"(?s)^0 .*\n1\n2\n$"_s);

        m_vault.put("kv/data/growing", R"({"A":"1","B":"2","C":"3"})");
        ageKeys();
        VERIFY_MATCH(run(line + u'C'), u"(?s)^0 .*\n1\n3\n$"_s);
        VERIFY_MATCH(newestKeys(), u"A.*B.*C"_s);
    }

    void keysThatNoAgentConfirmsAreRefused()
    {
        const QString line = u"run --secret bao:unreachable --all --reason x -- true"_s;
        VERIFY_MATCH(run(line), u"^0 "_s);
        ageKeys();
        m_vault.intercept(
            [](const ScriptedRequest &) { return std::optional(ScriptedResponse{.status = 403}); });
        const auto restore = qScopeGuard([&] { m_vault.intercept({}); });
        const int before = m_site->requestCount();
        VERIFY_MATCH(run(line), u"(?s)^125 .*no agent has confirmed them"_s);
        QCOMPARE(m_site->requestCount(), before);
    }

    void everyKeyOfALargeSecretIsRequestedByName()
    {
        VERIFY_MATCH(run(u"run --secret bao:large --all --reason large -- true"_s), u"^0 "_s);
        QCOMPARE(m_site->sql(u"SELECT count(DISTINCT id) || ' ' || count(DISTINCT key) FROM "
                             u"access_requests, jsonb_array_elements_text(target_keys) AS key "
                             u"WHERE justification = 'large'"_s),
                 u"3 201"_s);
    }

    void allSkipsAndNamesSecretsWithoutAReadableValue()
    {
        VERIFY_MATCH(run(u"run --secret azure:app-* --all --reason x -- printenv ON"_s),
                     u"(?s)^0 .*Skipped [^\n]*: off\\.\n.*\non\n$"_s);
        VERIFY_MATCH(run(u"copy google:app-* params:/readable/ --all --reason x --wait"_s),
                     u"(?s)^0 .*Skipped [^\n]*: new, off, paused\\.\n"_s);
        QCOMPARE(m_site->parameters.content(u"/readable/on"_s), "app-on"_ba);
    }

    void namingASecretWithoutAReadableValueWarns()
    {
        const auto terminal =
            m_site->open(u"run --secret azure:app-* --key off --reason x -- true"_s);
        QVERIFY2(terminal->hasNext("was disabled or had no value") &&
                     replyTo(*terminal, "[y/N] ", "n") && terminal->exitCode() == 125,
                 terminal->shown());
        VERIFY_MATCH(run(u"run --secret google:app-* --all --env N=new --reason x -- true"_s),
                     u"(?s)^125 .*: off, paused\\.\n.*was disabled or had no value.*"
                     u"exists, but has no value yet"_s);
    }

    void secretThatBecomesReadableIsNotSkipped()
    {
        for (const QString &name : {u"azure:app-off"_s, u"google:app-off"_s, u"google:app-new"_s})
            VERIFY_MATCH(
                m_site->run(u"change %1 --value-stdin value --reason x --wait"_s.arg(name), "back"),
                u"^0 "_s);
        // No discovery sees this.
        m_site->google.setState(u"app-paused"_s, 1, u"ENABLED"_s);
        ageKeys();
        VERIFY_MATCH(run(u"run --secret azure:app-* --all --reason x -- printenv OFF"_s),
                     u"(?s)^0 (?!.*Skipped).*\nback\n$"_s);
        // sbctl only waits a few seconds for the agent.
        QTRY_VERIFY(run(u"run --secret google:app-* --all --reason x -- printenv NEW OFF PAUSED"_s)
                        .endsWith(u"\nback\nback\napp-paused\n"_s));
    }

    void secretsWithTheirOwnKeysChangeAsOneSet()
    {
        VERIFY_MATCH(
            m_site->run(u"change bao:joint/db --value-stdin PASSWORD --remove LEGACY --secret "
                        u"bao:joint/api --env-file %1 --generate TOKEN --length 12 --secret "
                        u"bao:joint/new --value-file CERT=%2 --reason x --wait"_s.arg(
                            m_site->fileWith("PASSWORD=second\n"), m_site->fileWith("third")),
                        "first"),
            u"(?s)^0 .*change 3 secrets"_s);
        const auto valuesOf = [&](const QString &name) {
            const SbctlRun read = m_site->sbctl.runLine(
                u"developer"_s, u"read bao:joint/%1 --reason x -o env"_s.arg(name));
            QStringList lines = QString::fromUtf8(read.out).split(u'\n', Qt::SkipEmptyParts);
            lines.sort();
            return lines.join(u' ');
        };
        QCOMPARE(valuesOf(u"db"_s), u"HOST='db' PASSWORD='first'"_s);
        VERIFY_MATCH(valuesOf(u"api"_s), u"^LEGACY='1' PASSWORD='second' TOKEN='\\w{12}'$"_s);
        QCOMPARE(valuesOf(u"new"_s), u"CERT='third'"_s);
    }

    void promptsOfASetNameTheSecretAndKeepValuesOutOfTheReason()
    {
        const auto change = m_site->open(
            u"change cluster:shop/tls --key HOST --secret cluster:shop/other --key HOST"_s);
        QVERIFY2(replyTo(*change, "[y/N] ", "y") &&
                     enterTwice(*change, "Value for HOST in cluster:shop/tls", "f1rst-h0st") &&
                     enterTwice(*change, "Value for HOST in cluster:shop/other", "s3cond-h0st") &&
                     replyTo(*change, "Reason (your team may see it): ", "f1rst-h0st") &&
                     replyTo(*change, "Reason (your team may see it): ", "move") &&
                     change->hasNext("change 2 secrets") && change->exitCode() == 0,
                 change->shown());
    }

    void importListsAllEmptyKeys()
    {
        const QString file = u" --reason x --env-file "_s + m_site->fileWith("A=\nB=1\nC=\n");
        VERIFY_MATCH(run(u"change bao:app"_s + file), u"^2 .*A, C are empty.*--allow-empty"_s);
        VERIFY_MATCH(run(u"change /web/"_s + file),
                     u"^2 .*A, C are empty. .*doesn't accept empty values.\n$"_s);
        VERIFY_MATCH(
            run(u"change /web/DB_URL --reason x --value-file value="_s + m_site->fileWith({})),
            u"(?s)^2 .*doesn't accept empty values"_s);
    }

    void importOfTooManyKeysAdvisesSplitting()
    {
        VERIFY_MATCH(run(u"change bao:app --reason x --env-file "_s +
                         m_site->fileWith(numberedKeys(168, "K#=x", "\n"))),
                     u"(?s)^1 .*has 168. Split the file"_s);
    }

    void allNeedsPermissionToListKeys()
    {
        runSql(m_site->sbctl.programs.databaseUrl(),
               "UPDATE roles SET permissions = permissions - 'secret.list' "
               "WHERE name = 'developer'");
        VERIFY_MATCH(run(u"run --secret bao:app --all --reason x -- true"_s),
                     u"^125 .*secret\\.list"_s);
    }
};

QTEST_GUILESS_MAIN(TestSbctlAllKeys)
#include "tst_sbctl_all_keys.moc"
