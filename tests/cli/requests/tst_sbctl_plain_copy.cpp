// Promotes, shows and approves plain settings with sbctl. Production is eu:web/prod/ in Vault and
// /shop/prod/ in Parameter Store. Only production and eu:web/qa/ need an approval, and only they
// list BANNER.
#include "tests/cli/requests/folder_site.h"
#include "tests/support/fakes/kv2_server.h"

#include <QScopeGuard>

using namespace Qt::StringLiterals;
using namespace sb::test;

class TestSbctlPlainCopy : public QObject
{
    Q_OBJECT

    static constexpr int settingCount = 12;
    std::unique_ptr<Kv2Server> m_vault;
    std::unique_ptr<FolderSite> m_site;

    static QStringList settings()
    {
        QStringList keys;
        for (int number = 1; number <= settingCount; ++number)
            keys.append(u"OPTION_%1"_s.arg(number));
        return keys;
    }

    /// Has a value of each JSON type, and a string that looks like a number.
    static QJsonObject stagingSettings()
    {
        QJsonObject values;
        for (const QString &key : settings())
            values.insert(key, u"https://new.example.org"_s);
        const QJsonArray typed{5000, u"5000"_s, false, QJsonValue(), QJsonArray{1, 2}};
        for (qsizetype at = 0; at < typed.size(); ++at)
            values.insert(settings().at(at), typed.at(at));
        return values;
    }

    void put(const QByteArray &name, const QByteArray &json)
    {
        m_vault->put("kv/data/web/" + name, json);
    }

    QJsonObject stored(const QByteArray &name)
    {
        return QJsonDocument::fromJson(m_vault->content("kv/data/web/" + name)).object();
    }

    void fillStores()
    {
        QJsonObject staging = stagingSettings();
        put("staging/settings", QJsonDocument(staging).toJson());
        staging.insert(u"DB_PASSWORD"_s, u"staging-password"_s);
        put("staging/app", QJsonDocument(staging).toJson());
        put("prod/app", R"({"OPTION_1":3000,"OPTION_3":false,"DB_PASSWORD":"prod-password"})");
        put("prod/shown", R"({"OPTION_1":"3000","OPTION_2":"same","DB_PASSWORD":"prod-password"})");
        put("prod/other", R"({"OPTION_1":"1"})");
        put("qa/first", R"({"OPTION_1":"1"})");
        put("qa/second", R"({"OPTION_1":"2"})");
        put("staging/growing", R"({"OPTION_1":"1"})");
        put("staging/late", R"({"DB_PASSWORD":"staging-password"})");
        put("staging/moving", R"({"OPTION_1":"1"})");
        put("staging/url", R"({"OPTION_1":"postgres://shop:pass-word@db/shop"})");
        for (const QString &key : settings()) {
            m_site->parameters.put(u"/shop/staging/"_s + key, "high", {{u"Type"_s, u"String"_s}});
            if (key != u"OPTION_12")
                m_site->parameters.put(u"/shop/prod/"_s + key, "old", {{u"Type"_s, u"String"_s}});
        }
        m_site->parameters.put(u"/shop/staging/DB_PASSWORD"_s, "staging-password");
        m_site->parameters.put(u"/shop/safe/OPTION_1"_s, "encrypted");
        m_site->parameters.put(u"/shop/json/config"_s, R"({"BANNER":"still-secret"})");
        m_site->parameters.put(u"/shop/open/OPTION_1"_s, "old", {{u"Type"_s, u"String"_s}});
    }

    void listKeys(const QStringList &keys, const QByteArray &condition)
    {
        const auto json = QJsonDocument(QJsonArray::fromStringList(keys));
        runSql(m_site->sbctl.programs.databaseUrl(),
               "UPDATE workflow_definitions SET plain_keys = plain_keys || '" +
                   json.toJson(QJsonDocument::Compact) + "' WHERE " + condition);
    }

    int readCount()
    {
        return m_site->sql(u"SELECT count(*) FROM access_requests WHERE type = 'read'"_s).toInt();
    }

    QString copy(const QString &arguments)
    {
        return m_site->run(u"copy --reason OPS-1 "_s + arguments);
    }

    /// Opens the approval of the pending request or set at a narrow terminal.
    Terminal approval(const QStringList &options = {})
    {
        return {programPath(u"sbctl"_s),
                QStringList{u"approve"_s, m_site->pending().value(0)} + options,
                m_site->sbctl.environmentOf(u"approver"_s)};
    }

    /// Requests a change of two plain keys, one of which keeps its value, and of a hidden key.
    QString changeShownSecret(const QByteArray &value = "5000")
    {
        return m_site->run(
            u"change eu:web/prod/shown --reason x --env-file "_s +
            m_site->fileWith("OPTION_1=" + value + "\nOPTION_2=same\nDB_PASSWORD=n3w-password\n"));
    }

private Q_SLOTS:

    void initTestCase()
    {
        m_vault = std::make_unique<Kv2Server>();
        m_site = std::make_unique<FolderSite>();
        fillStores();
        m_site->startAgent(u"aws-params"_s, u"params"_s, m_site->parameters.settings());
        m_site->startAgent(u"vault"_s, u"eu"_s,
                           {{u"SB_VAULT_ADDR"_s, m_vault->url().toString()},
                            {u"SB_VAULT_TOKEN"_s, QString::fromLatin1(m_vault->token())}});
        for (const QString &folder : {u"params:/shop/prod/ --production"_s,
                                      u"eu:web/prod/ --production"_s, u"eu:web/qa/"_s})
            VERIFY_MATCH(m_site->asAdmin(u"protect %1 --yes --approver "
                                         u"approver@secret-broker.dev"_s.arg(folder)),
                         u"^0 "_s);
        listKeys(settings(), "true");
        listKeys(QStringList{u"BANNER"_s}, "min_approvers > 0");
    }

    void cleanup()
    {
        for (const QStringList ids = m_site->pending(); const QString &id : ids)
            (void)m_site->run(u"request cancel --yes "_s + id);
    }

    void cleanupTestCase() { m_site.reset(); }

    void twelveKeysArePromotedWithOneApprovalAndNoRead()
    {
        const int reads = readCount();
        QString keys;
        for (const QString &key : settings())
            keys += u" --key "_s + key;
        // The new keys look like misspellings of the existing ones.
        const QString result = copy(u"eu:web/staging/app eu:web/prod/app --yes"_s + keys);
        VERIFY_MATCH(result,
                     u"(?s)^0 .*no read is needed.*OPS-1 \\(copy from \\S*web/staging/app\\)"_s);
        VERIFY_MATCH(result, u"OPTION_1 +replaced +3000 → 5000"_s);
        VERIFY_MATCH(result,
                     u"1 other key isn't part of this change. Already up to date: “OPTION_3”"_s);
        QCOMPARE(readCount(), reads);
        QCOMPARE(m_site->pending().size(), 1);

        Terminal terminal = approval();
        QVERIFY2(terminal.has("OPTION_1   3000 → 5000"), terminal.shown());
        QVERIFY2(replyTo(terminal, "[y/N]", "y"), terminal.shown());
        QCOMPARE(terminal.exitCode(), 0);
        QJsonObject expected = stagingSettings();
        expected.insert(u"DB_PASSWORD"_s, u"prod-password"_s);
        QTRY_COMPARE(stored("prod/app"), expected);
    }

    void twelveParametersArePromotedWithOneApprovalAndNoRead()
    {
        const int reads = readCount();
        VERIFY_MATCH(copy(u"params:/shop/staging/ params:/shop/prod/ "_s + settings().join(u' ')),
                     u"(?s)^0 .*no read is needed.*/OPTION_1 +old → high"_s);
        QCOMPARE(readCount(), reads);
        const QStringList ids = m_site->pending();
        QCOMPARE(ids.size(), settingCount);

        Terminal terminal = approval({u"--set"_s});
        // The new parameter has a warning, so it gets a question of its own.
        QVERIFY2(replyTo(terminal, "[y/N]", "y"), terminal.shown());
        QCOMPARE(terminal.lines().filter(u" → high"_s).size(), settingCount);
        QVERIFY2(replyTo(terminal, "Approve all 12? [y/N]", "y"), terminal.shown());
        QCOMPARE(terminal.exitCode(), 0);
        const QString result = m_site->run(u"request watch "_s + ids.first());
        VERIFY_MATCH(result, u"(?s)^0 .*Note: \\S*/shop/prod/OPTION_12 "_s);
        for (const QString &key : settings())
            QCOMPARE(m_site->parameters.content(u"/shop/prod/"_s + key), "high"_ba);
        const auto created = m_site->parameters.versions(u"/shop/prod/OPTION_12"_s);
        QCOMPARE(created.back().value(u"Type").toString(), u"String"_s);
    }

    void allKeysAreCopiedEvenIfNoAgentHadReportedThem()
    {
        const int reads = readCount();
        VERIFY_MATCH(copy(u"eu:web/staging/settings eu:web/test/settings --wait"_s), u"^0 "_s);
        QCOMPARE(stored("test/settings"), stagingSettings());
        QCOMPARE(readCount(), reads);
    }

    void keysAndValuesAreRefreshedFirst()
    {
        const int reads = readCount();
        m_site->lookUpKeys(u"web/staging/growing"_s);
        const QString arguments = u"eu:web/staging/growing eu:web/test/growing --wait --yes"_s;
        put("staging/growing", R"({"OPTION_1":"2","OPTION_2":"3"})");
        VERIFY_MATCH(copy(arguments), u"^0 "_s);
        QCOMPARE(stored("test/growing"), stored("staging/growing"));
        QCOMPARE(readCount(), reads);

        put("staging/growing", R"({"OPTION_1":"2","OPTION_2":"3","TOKEN":"t0ken"})");
        VERIFY_MATCH(copy(arguments), u"^0 "_s);
        QCOMPARE(stored("test/growing"), stored("staging/growing"));
        QCOMPARE(readCount(), reads + 1);
    }

    void valueThatCannotBeRefreshedIsNotCopied()
    {
        const int requests = m_site->requestCount();
        const auto restore = qScopeGuard([&] { m_site->parameters.intercept({}); });
        m_site->parameters.intercept([](const QByteArray &) {
            return std::optional(AwsFault{.type = "AccessDeniedException"});
        });
        VERIFY_MATCH(copy(u"params:/shop/staging/ params:/shop/test/ OPTION_1 OPTION_2"_s),
                     u"(?s)^7 .*Could not get the current value of “\\S*OPTION_1”"_s);
        QCOMPARE(m_site->requestCount(), requests);
    }

    void missingKeyIsNotRequested()
    {
        const int requests = m_site->requestCount();
        VERIFY_MATCH(copy(u"eu:web/staging/url eu:web/test/url --key OPTION_9"_s),
                     u"^5 .*Could not find “OPTION_9”"_s);
        QCOMPARE(m_site->requestCount(), requests);
    }

    void valueThatStaysHiddenNeedsARead()
    {
        const int reads = readCount();
        VERIFY_MATCH(copy(u"eu:web/staging/url eu:web/test/url --key OPTION_1 --wait"_s), u"^0 "_s);
        QCOMPARE(stored("test/url"), stored("staging/url"));
        QCOMPARE(readCount(), reads + 1);
    }

    void copyWithinASecretNeedsARead()
    {
        const int reads = readCount();
        VERIFY_MATCH(copy(u"eu:web/staging/app eu:web/staging/app OPTION_1 --as OPTION_7 --wait"_s),
                     u"^0 "_s);
        QCOMPARE(stored("staging/app").value(u"OPTION_7").toInt(), 5000);
        QCOMPARE(readCount(), reads + 1);
    }

    void checksOfACopyStillApply()
    {
        const int reads = readCount();
        VERIFY_MATCH(copy(u"eu:web/prod/other eu:web/test/other --key OPTION_1"_s),
                     u"^2 .*is a production secret"_s);
        VERIFY_MATCH(m_site->run(u"copy eu:web/staging/app eu:web/prod/other --key OPTION_1"_s),
                     u"(?s)^2 .*Specify a reason"_s);
        VERIFY_MATCH(copy(u"params:/shop/safe/ params:/shop/open/ OPTION_1 --wait"_s),
                     u"(?s)^1 .*encrypt"_s);
        QCOMPARE(m_site->parameters.content(u"/shop/open/OPTION_1"_s), "old"_ba);
        QCOMPARE(readCount(), reads);
    }

    void copyOfAHiddenValueToAPlainKeyStopsBeforeTheRead()
    {
        const int requests = m_site->requestCount();
        const QString asKey =
            u"eu:web/staging/app eu:web/test/leak --key DB_PASSWORD --as OPTION_1"_s;
        for (const QString &arguments :
             {asKey, u"params:/shop/staging/ params:/shop/test/ DB_PASSWORD --as option-1"_s})
            VERIFY_MATCH(copy(arguments), u"(?s)^6 .*DB_PASSWORD” is hidden, but its copy in .* "
                                          u"will be plain.*Anyone who.*add --yes"_s);
        QCOMPARE(m_site->requestCount(), requests);

        const QString result = copy(asKey + u" --yes --wait"_s);
        VERIFY_MATCH(result, u"^0 "_s);
        QCOMPARE(result.count(u"will be plain"_s), 1);
        QCOMPARE(stored("test/leak").value(u"OPTION_1").toString(), u"staging-password"_s);
        // A key that stays hidden in the request is what makes the server warn approvers.
        QCOMPARE(
            m_site->sql(
                u"SELECT plain_keys FROM access_requests WHERE effective_ref = 'web/test/leak'"_s),
            u"[]"_s);
    }

    void copyNeverPrintsAValueThatWasHidden()
    {
        const QString result =
            copy(u"eu:web/staging/app eu:web/prod/other --key DB_PASSWORD --as OPTION_1 --yes"_s);
        VERIFY_MATCH(result, u"(?s)^0 .*OPTION_1 +replaced"_s);
        QVERIFY2(!result.contains(u"staging-password"), qUtf8Printable(result));
    }

    /// A value from another store has no type in Parameter Store, but still names its origin.
    void approversAreWarnedAboutAHiddenValueWithoutAType()
    {
        VERIFY_MATCH(copy(u"eu:web/staging/app params:/shop/prod/OPTION_2 --key DB_PASSWORD "
                          u"--as value --yes"_s),
                     u"^0 "_s);
        const QJsonValue request =
            m_site->sbctl.runLine(u"approver"_s, u"-o json show "_s + m_site->pending().value(0))
                .json();
        QVERIFY(request[u"value_types"].toObject().isEmpty());
        const qsizetype at =
            request[u"warnings"].toVariant().toStringList().indexOf(u"exposes_hidden_value"_s);
        QCOMPARE(request[u"warning_levels"][at].toString(), u"danger"_s);
    }

    void hiddenKeyThatOnlyTheReadFindsStopsBeforeTheReveal()
    {
        m_site->lookUpKeys(u"web/staging/late"_s);
        put("staging/late", R"({"DB_PASSWORD":"staging-password","BANNER":"hello"})");
        const QString result = copy(u"eu:web/staging/late eu:web/prod/late"_s);
        VERIFY_MATCH(result, u"(?s)^6 .*“BANNER” is hidden, but its copy"_s);
        QVERIFY(!result.contains(u"already been revealed"));
        QCOMPARE(m_site->pending(), QStringList());
    }

    void requesterWhoCannotListTheDestinationIsWarnedToo()
    {
        const auto setPermissions = [&](const QByteArray &change) {
            runSql(m_site->sbctl.programs.databaseUrl(),
                   "UPDATE roles SET permissions = permissions " + change +
                       " WHERE name = 'developer'");
        };
        setPermissions("- 'secret.list'");
        const auto restore = qScopeGuard([&] { setPermissions(R"(|| '["secret.list"]')"); });
        const int requests = m_site->requestCount();
        for (const QString &sides : {u"eu:web/staging/app eu:web/test/blind --key"_s,
                                     u"params:/shop/staging/ params:/shop/blind/ --key"_s})
            VERIFY_MATCH(copy(sides + u" DB_PASSWORD --as OPTION_1"_s),
                         u"(?s)^6 .*will be plain.*Anyone who"_s);
        QCOMPARE(m_site->requestCount(), requests);
    }

    void wholeJsonObjectIsNotCopiedToPlainKeysByAccident()
    {
        const QString result = copy(u"params:/shop/json/ params:/shop/prod/ config"_s);
        VERIFY_MATCH(result, u"(?s)^6 .*config” is a JSON object, and some keys are plain"_s);
        QVERIFY(!result.contains(u"already been revealed"));
        QCOMPARE(m_site->pending(), QStringList());
    }

    void valueThatChangesDuringAPromptIsNotCopied()
    {
        const int requests = m_site->requestCount();
        const auto terminal =
            m_site->open(u"copy eu:web/staging/moving eu:web/prod/other --key OPTION_1"_s);
        QVERIFY2(terminal->has("Reason"), terminal->shown());
        put("staging/moving", R"({"OPTION_1":"2"})");
        terminal->type("OPS-1\n");
        QCOMPARE(terminal->exitCode(), 6);
        QVERIFY2(terminal->has("The source has changed"), terminal->shown());
        QCOMPARE(m_site->requestCount(), requests);
    }

    void valuesAreShownInPlaceOfTheState()
    {
        m_site->lookUpKeys(u"web/prod/shown"_s);
        VERIFY_MATCH(m_site->sbctl.shownBy(u"developer"_s, u"secret show eu:web/prod/shown"_s),
                     u"  DB_PASSWORD +hidden\n  OPTION_1 +3000\n"_s);
        // This time the keys are known, so sbctl has no reason to poll for them.
        VERIFY_MATCH(m_site->sbctl.shownBy(u"developer"_s, u"show eu:web/prod/shown"_s),
                     u"OPTION_1 +3000\n"_s);
        VERIFY_MATCH(changeShownSecret(), u"^0 .*“OPTION_1” and “OPTION_2” are plain keys"_s);

        const QString show = u"show "_s + m_site->pending().value(0);
        const QString shown = m_site->sbctl.shownBy(u"approver"_s, show);
        VERIFY_MATCH(shown, u"\n  OPTION_1 +3000 → 5000\n"_s);
        VERIFY_MATCH(shown, u"\n  DB_PASSWORD +replaced\n"_s);
        VERIFY_MATCH(shown, u"Already up to date: “OPTION_2”"_s);
        QVERIFY2(!shown.contains(u"  OPTION_2"), qUtf8Printable(shown));
        VERIFY_MATCH(m_site->run(show), u"key changes: +OPTION_2 +replaced +same"_s);
    }

    void approvalAsksAndNeverShortensAValue()
    {
        const QByteArray value = QByteArray(400, 'x') + "end";
        VERIFY_MATCH(changeShownSecret(value), u"^0 "_s);
        Terminal terminal = approval();
        QVERIFY2(replyTo(terminal, "Approve it? [y/N]", "n"), terminal.shown());
        QCOMPARE(terminal.exitCode(), 1);
        QVERIFY2(
            terminal.rows().join(QString()).remove(u"  | "_s).contains(QString::fromUtf8(value)),
            terminal.shown());
        QCOMPARE(m_site->pending().size(), 1);

        const QString line = u"approve "_s + m_site->pending().value(0);
        VERIFY_MATCH(m_site->sbctl.runLine(u"approver"_s, line).ending(), u"(?s)^0 .*3000 → xxx"_s);
        QTRY_COMPARE(stored("prod/shown").value(u"OPTION_1").toString(), QString::fromUtf8(value));
    }

    void listOfRequestsHasALinePerKey()
    {
        for (const QString &name : {u"web/qa/first"_s, u"web/qa/second"_s}) {
            m_site->lookUpKeys(name);
            VERIFY_MATCH(m_site->run(u"change eu:%1 --reason x --env-file %2"_s.arg(
                             name, m_site->fileWith("OPTION_1=7\n"))),
                         u"^0 "_s);
        }
        Terminal terminal = approval({u"--alike"_s});
        QVERIFY2(replyTo(terminal, "[y/N]", "n"), terminal.shown());
        VERIFY_MATCH(terminal.lines().join(u'\n'), u"web/qa/first\n    OPTION_1  1 → 7\n"_s);
        VERIFY_MATCH(terminal.lines().join(u'\n'), u"web/qa/second\n    OPTION_1  2 → 7\n"_s);
    }

    void reasonOfSetMayOnlyContainPlainValues()
    {
        const QString line =
            u"change params:/shop/quoted/ --yes --reason quoting-12345 --env-file "_s;
        VERIFY_MATCH(m_site->run(line + m_site->fileWith("OPTION_1=1\nTOKEN=quoting-12345\n")),
                     u"(?s)^[1-9] .*The reason contains one of the new values"_s);
        VERIFY_MATCH(m_site->run(line + m_site->fileWith("OPTION_1=quoting-12345\nTOKEN=t\n")),
                     u"^0 "_s);
    }

    void undoThatExposesAValueStopsScripts()
    {
        put("test/undone", R"({"REGION":"was-hidden"})");
        VERIFY_MATCH(
            m_site->run(u"change eu:web/test/undone --reason x --wait --value-stdin REGION"_s,
                        "eu"),
            u"^0 "_s);
        listKeys(QStringList{u"REGION"_s}, "true");
        const QString id = m_site->sql(
            u"SELECT id FROM access_requests WHERE effective_ref = 'web/test/undone'"_s);
        VERIFY_MATCH(m_site->run(u"request undo --reason x "_s + id),
                     u"^6 .*“REGION” is a plain key, but"_s);
        QCOMPARE(stored("test/undone").value(u"REGION").toString(), u"eu"_s);
    }

    /// Runs last, because it leaves the developer with a lock file that the server doesn't know.
    void lockFileOverridesWhatTheServerSaysIsPlain()
    {
        VERIFY_MATCH(changeShownSecret(), u"^0 "_s);
        const QByteArray key = m_site->sbctl.runLine(u"developer"_s, u"key create"_s).out.trimmed();
        const QString lock = m_site->fileWith("agent: " + QByteArray(32, 'k').toBase64() +
                                              "\npeople: {ana@example.org: [" + key +
                                              "]}\nplaces: [{provider_type: vault, cluster_name: "
                                              "eu, kv_mount: kv, secret_ref_prefix: web/prod/, "
                                              "approvals: 0, request: [ana@example.org]}]\n");
        VERIFY_MATCH(m_site->run(u"lock add "_s + lock), u"^0 "_s);

        for (const QString &name : {u"eu:kv//web/prod/shown"_s, m_site->pending().value(0)}) {
            const auto terminal = m_site->open(u"show "_s + name);
            (void)terminal->exitCode();
            const QString shown = terminal->lines().join(u'\n');
            VERIFY_MATCH(shown, u"\n  OPTION_2"_s);
            QVERIFY2(!shown.contains(QRegularExpression(u"OPTION_2 +same|→"_s)), terminal->shown());
        }
        VERIFY_MATCH(
            copy(u"eu:kv//web/prod/shown eu:kv//web/test/locked --key OPTION_2 --anyway"_s),
            u"^1 .*is locked"_s);
    }
};

QTEST_GUILESS_MAIN(TestSbctlPlainCopy)
#include "tst_sbctl_plain_copy.moc"
