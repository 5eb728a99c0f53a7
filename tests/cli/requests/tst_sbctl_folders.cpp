// Changes, copies, runs and undos of several secrets as one set, with a real server and agents.
#include "tests/cli/requests/folder_site.h"

#include <QJsonArray>

using namespace Qt::StringLiterals;
using namespace sb::test;

class TestSbctlFolders : public QObject
{
    Q_OBJECT

    std::unique_ptr<FolderSite> m_site;

    QString run(const QString &line, const QByteArray &input = {})
    {
        return m_site->run(line, input);
    }

    QByteArray stored(const QString &name) { return m_site->parameters.content(name); }

    /// Returns the statuses of a set's requests, oldest first.
    QString statusesOf(const QString &setId)
    {
        return m_site->sql(u"SELECT string_agg(status, ' ' ORDER BY created_at) "
                           u"FROM access_requests WHERE set_id = '%1'"_s.arg(setId));
    }

    QString newestSet()
    {
        return m_site->sql(
            u"SELECT set_id FROM access_requests ORDER BY created_at DESC LIMIT 1"_s);
    }

    /// Returns the ID of a new set that gives both secrets random values.
    QString changeOfTwo(const QString &folder, const QString &first, const QString &second)
    {
        return m_site
            ->json(u"change %1 --generate %2 --generate %3 --reason x"_s.arg(folder, first,
                                                                             second))[u"id"]
            .toString();
    }

    void writeSecretFile(const QString &name, const QByteArray &content)
    {
        QFile file(m_site->files.filePath(name + u".json"_s));
        QVERIFY(file.open(QIODevice::WriteOnly) && file.write(content) == content.size());
    }

private Q_SLOTS:

    void initTestCase()
    {
        m_site = std::make_unique<FolderSite>();
        AwsParametersServer &parameters = m_site->parameters;
        for (const QString &name :
             u"prod/db-user prod/DB_PASSWORD prod/API_URL prod/sub/DEEP dev/A dev/B undo/A undo/B "
             u"pair/A pair/B "
             u"twins/db-user twins/DB_USER twins/OTHER risky/path risky/OK digits/2FA"_s.split(
                 u' '))
            parameters.put(u"/shop/"_s + name, "old");
        parameters.put(u"/shop/staging/api.url"_s, "https://staging");
        parameters.put(u"/shop/staging/LOG_LEVEL"_s, "debug\n");
        parameters.put(u"/shop/staging/sub/DEEP"_s, "deep");
        parameters.put(u"/billing/staging/SSM_PATH"_s, "/billing/staging");
        parameters.put(u"/billing/staging/OTHER"_s, "other");
        for (const QString &key : u"api/key db/user db_user mail_host"_s.split(u' '))
            parameters.put(u"/slashes/from/"_s + key, key.toUtf8());
        for (const QString &name :
             u"to/API_KEY to/db/user to/mail/host typed/API_KEY typed/Api/Key"_s.split(u' '))
            parameters.put(u"/slashes/"_s + name, "old");
        writeSecretFile(u"checkout-api"_s, R"({"SERVICE_NAME":"checkout-api"})");
        for (int at = 1; at <= 501; ++at) {
            parameters.put(u"/many/501/P%1"_s.arg(at), "x");
            if (at <= 50)
                parameters.put(u"/many/50/P%1"_s.arg(at), QByteArray::number(at));
        }
        m_site->azure.put(u"prod-db-user"_s, "old");
        m_site->azure.put(u"both-a"_s, "old");
        m_site->google.put(u"live-DB_USER"_s, "old");
        m_site->google.put(u"both-b"_s, "old");
        writeSecretFile(u"db"_s, R"({"USER":"shop","PORT":"5432"})");
        writeSecretFile(u"mail"_s, R"({"SMTP":"relay"})");
        writeSecretFile(u"star-*"_s, R"({"A":"1"})");
        m_site->start();
    }

    void cleanupTestCase() { m_site.reset(); }

    void nothingIsWrittenUntilEverySecretIsApproved()
    {
        m_site->lookUpKeys(u"/shop/prod/db-user"_s);
        m_site->lookUpKeys(u"/shop/prod/DB_PASSWORD"_s);
        const auto change = m_site->open(u"change /shop/prod/ DB_USER db_password --wait"_s);
        QVERIFY2(enterTwice(*change, "Value for DB_USER", "ada") &&
                     enterTwice(*change, "Value for db_password", "s3cret") &&
                     replyTo(*change, "Reason (your team may see it): ", "OPS-1") &&
                     change->hasNext("change 2 secrets in params:/shop/prod/") &&
                     change->hasNext("Nothing is written until both secrets are approved."),
                 change->shown());
        VERIFY_MATCH(change->lines().join(u'\n'),
                     u"\n  params:/shop/prod/db-user +replaced\n  \\S+/DB_PASSWORD +replaced\n"_s);
        const QStringList members = m_site->pending();
        QCOMPARE(members.size(), 2);
        m_site->approve(members.first(1));
        QCOMPARE(statusesOf(members.first()), u"pending pending"_s);
        m_site->approve(members.sliced(1));
        QVERIFY2(change->exitCode() == 0 && change->has("2 of 2 secrets were written"),
                 change->shown());
        QCOMPARE(stored(u"/shop/prod/db-user"_s), "ada"_ba);
        QCOMPARE(stored(u"/shop/prod/DB_PASSWORD"_s), "s3cret"_ba);
        QVERIFY(m_site->parameters.versions(u"/shop/prod/DB_USER"_s).empty());
    }

    void folderChangePrintsFirstRequestAndSetSizeAsJson()
    {
        const QJsonObject first = m_site->json(u"change /shop/dev/ --reason x --generate NEW "
                                               u"--env-file "_s +
                                               m_site->fileWith("a=1\nb=2\n"));
        QCOMPARE(first[u"set_id"], first[u"id"]);
        QCOMPARE(first[u"set"][u"size"].toInt(), 3);
        VERIFY_MATCH(run(u"request watch "_s + first[u"id"].toString()), u"^0 "_s);
        QCOMPARE(stored(u"/shop/dev/A"_s) + stored(u"/shop/dev/B"_s), "12"_ba);
        QCOMPARE(stored(u"/shop/dev/NEW"_s).size(), 32);
    }

    void folderChangeWithOneKeyCreatesRequestWithoutSet()
    {
        const QJsonObject done =
            m_site->json(u"change /shop/dev/ --generate a --reason x --wait"_s);
        QCOMPARE(done[u"status"].toString(), u"executed"_s);
        QVERIFY(!done.contains(u"set_id"));
        QCOMPARE(stored(u"/shop/dev/A"_s).size(), 32);
    }

    void trailingStarSelectsFolderInAzureAndGoogle()
    {
        const QString options =
            u"--reason x --wait --env-file "_s + m_site->fileWith("DB_USER=u\nAPI_KEY=k\n");
        VERIFY_MATCH(run(u"change prod-* "_s + options),
                     u"(?s)^0 .*azure:prod-api-key:.*will create the secret"_s);
        QCOMPARE(m_site->azure.content(u"prod-db-user"_s), "u"_ba);
        QCOMPARE(m_site->azure.content(u"prod-api-key"_s), "k"_ba);
        VERIFY_MATCH(run(u"change google:live-* "_s + options), u"^0 "_s);
        QCOMPARE(m_site->google.content(u"live-DB_USER"_s), "u"_ba);
        QCOMPARE(m_site->google.content(u"live-API_KEY"_s), "k"_ba);
        VERIFY_MATCH(run(u"run --secret prod-* --all --reason x -- printenv DB_USER API_KEY"_s),
                     u"(?s)^0 .*\nu\nk\n$"_s);
    }

    void aStarStaysLiteralInOtherStores()
    {
        for (const QString &name : {u"star-*"_s, u"files:new-*"_s}) {
            const QJsonObject done = m_site->json(u"change %1 --generate B --reason x"_s.arg(name));
            QCOMPARE(done[u"location"][u"effective_ref"].toString(), name.section(u':', -1));
            QCOMPARE(done[u"target_keys"].toArray(), QJsonArray{u"B"_s});
        }
    }

    void invalidUsageFailsWithoutCreatingRequest_data()
    {
        QTest::addColumn<QString>("line");
        QTest::addColumn<QString>("expected");
        const auto row = [](const char *line, const char *expected) {
            QTest::newRow(line) << QString::fromUtf8(line) << QString::fromUtf8(expected);
        };
        row("change /shop/dev/", "^2 .*is a folder");
        row("change /shop/dev/ A hunter2", "^2 .*Argument 2 .*shell history");
        row("change /shop/dev/ A=hunter2", "^2 .*shell history");
        row("change /shop/dev/ --generate A --generate B=hunter2", "^2 .*shell history");
        row("change /shop/prod/ DEEP", "^2 .*not a known secret");
        row("change /shop/prod/ --generate /sub/DEEP", "^2 .*relative to the folder");
        row("change /shop/twins/ --generate DB_USER", "^2 .*matches both");
        row("change /shop/dev/ --generate new-one --generate NEW_ONE", "^2 .*the same secret");
        row("change /shop/dev/ --generate A --generate ä", "^1 .*can't be a secret");
        row("change /shop/dev/ --remove A", "^2 .*can't be used with a folder");
        row("change /shop/dev/ --generate A --also /shop/undo/", "^2 .*can't be used with a");
        row("change /shop/dev/ --generate A --ask-link B", "^2 .*someone else enters");
        row("change /shop/dev/ --generate A --generate B --due 2020-01-01", "^[12] ");
        row("change both-* --generate A --generate B", "^1 .*more than one store");
        row("change unknown-* --generate A", "^1 .*no known secrets.*as in “STORE:unknown-\\*”");
        row("copy /shop/dev/ /shop/udno/ A", "^1 .*no known secrets.*Did you mean “/shop/undo/”");
        row("copy /shop/dve/A /shop/undo/A", "^1 .*doesn't match any known secret.*new, use “");
        row("change files:app/ db api", "^2 .*one value per secret.*--secret NAME");
        row("change files:app/ --generate A", "^1 .*one value per secret.*--secret NAME");
        row("read /shop/dev/", "^1 .*is a folder");
        row("read /shop/dev/ A", "^2 .*is a folder, and this command only takes a single");
        row("change params:/shop/dev A B", "^2 .*Did you mean the folder “params:/shop/dev/”");
        row("change params:shop/dev/ A B", "^2 .*Did you mean the folder “params:/shop/dev/”");
        row("change params:/shop/dev/* A B", "^2 .*Did you mean the folder “params:/shop/dev/”");
        row("change params:/shop/prdo/ A B", "^2 .*no known secrets.*Did you mean “/shop/prod/”");
        row("change params:/elsewhere/ hunter2", "^2 .*Check the folder's name");
        row("change /shop/dev/A /shop/dev/B", "^2 .*sbctl change params:/shop/dev/ A …");
        row("run --secret /shop/dev/ --key A --key B --for 4h -- true",
            "^125 .*/A” can't be requested, so none");
        row("copy /shop/dev/ /shop/undo/", "^2 .*--all");
        row("copy /shop/dev/ /shop/undo/ A --all", "^2 .*--all");
        row("copy /shop/dev/ /shop/undo/ A hunter2", "^2 .*shell history");
        row("copy /shop/dev/ /shop/dev/A A", "^2 .*destination must be one too");
        row("copy /shop/dev/ /shop/dev/ A B", "^2 .*copied to itself");
        row("copy /shop/dev/A /shop/dev/B --all", "^2 .*only applies to folders");
        row("copy /shop/prod/ /shop/dev/ DB_USER API_URL", "^2 .*--anyway");
        row("run --secret /shop/dev/ -- true", "^125 .*--all");
        row("run --secret /shop/dev/A --all -- true", "^125 .*needs a folder");
        row("run --secret /shop/risky/ --all -- true", "^125 .*PATH controls which code runs");
        row("run --secret /shop/risky/path -- true", "^125 .*PATH controls which code runs");
        row("run --secret /shop/digits/ --all -- true", "^125 .*not a valid shell variable");
        row("run --secret /shop/twins/ --all -- true", "^125 .*DB_USER");
        row("run --secret /shop/dev/A --secret /shop/undo/A -- true", "^125 .*specified twice");
        row("run --secret params:/empty/ --all -- true", "^125 .*no known secrets");
        row("run --secret /many/501/ --all -- true", "^125 .*up to 500 secrets");
        row("run --together --secret /shop/dev/A --secret db --key USER -- true",
            "^125 .*different stores");
        row("run --together --secret /shop/dev/A --secret /shop/prod/API_URL -- true",
            "^125 .*different environments");
    }

    void invalidUsageFailsWithoutCreatingRequest()
    {
        QFETCH(QString, line);
        QFETCH(QString, expected);
        const int before = m_site->requestCount();
        const QString output = run(line.insert(line.indexOf(u' '), u" --reason x"_s));
        VERIFY_MATCH(output, u"(?s)"_s + expected);
        QVERIFY(!output.contains(u"hunter2"_s));
        QVERIFY(!m_site->sbctl.programs.logs().contains("hunter2"));
        QCOMPARE(m_site->requestCount(), before);
    }

    void refusedReasonFailsWholeSetOrIsAskedForAgain()
    {
        VERIFY_MATCH(m_site->asAdmin(u"workflow create ticket --min-approvers 0 "
                                     u"--justification-pattern OPS-[0-9]+"_s),
                     u"^0 "_s);
        VERIFY_MATCH(m_site->asAdmin(u"policy create ticket --workflow ticket --match "
                                     u"secret_ref_prefix=/shop/dev/TICKET --yes"_s),
                     u"^0 "_s);
        const QString line = u"change /shop/dev/ --generate B --generate TICKET --yes"_s;
        const int before = m_site->requestCount();
        VERIFY_MATCH(run(line + u" --reason x"_s), u"(?s)^1 .*TICKET” can't be requested"_s);
        QCOMPARE(m_site->requestCount(), before);

        const auto change = m_site->open(line + u" --wait"_s);
        QVERIFY2(replyTo(*change, "): ", "x") && replyTo(*change, "): ", "OPS-2"), change->shown());
        QVERIFY2(change->exitCode() == 0, change->shown());
        QCOMPARE(statusesOf(newestSet()), u"executed executed"_s);
    }

    void everyValueIsCheckedBeforeTheFirstIsSubmitted()
    {
        const int before = m_site->requestCount();
        VERIFY_MATCH(run(u"change /shop/dev/ --reason x --env-file "_s +
                         m_site->fileWith("A=new\nB=new\nNEW={{template}}\n")),
                     u"(?s)^1 .*/NEW: .*doesn't accept values that contain"_s);
        VERIFY_MATCH(run(u"change /shop/dev/ --reason x --env-file "_s +
                         m_site->fileWith("A=new\nB=" + QByteArray(9000, 'b'))),
                     u"(?s)^1 .*/B: .*limit is 8,192 bytes"_s);
        QCOMPARE(m_site->requestCount(), before);
    }

    void missingTrailingSlashSuggestsFolder()
    {
        const auto change = m_site->open(u"change params:/shop/dev --generate A --generate B"_s);
        QVERIFY2(change->hasNext("Did you mean the folder “params:/shop/dev/”?") &&
                     replyTo(*change, "[y/N] ", "n") && change->exitCode() == 1,
                 change->shown());
    }

    void newSecretIsMarkedAsNewInOutput()
    {
        VERIFY_MATCH(run(u"change /shop/dev/ --generate A --generate FRESH --reason x --wait"_s),
                     u"(?s)^0 .*/shop/dev/FRESH +new\n"_s);
        const auto one = m_site->open(u"change params:/shop/dev/ONE --generate value --reason x"_s);
        QVERIFY2(replyTo(*one, "[y/N] ", "y") && one->exitCode() == 0 && one->has("value  new"),
                 one->shown());
    }

    void waitFailsUnlessEverySecretWasWritten()
    {
        // Only the agent knows the limit of the standard tier.
        VERIFY_MATCH(run(u"change /shop/dev/ --reason x --wait --yes --env-file "_s +
                         m_site->fileWith("A=fits\nB=" + QByteArray(5000, 'b') + '\n')),
                     u"(?s)^1 .*/B: it's over 4,096 bytes.*1 of 2 secrets was written"_s);
        QCOMPARE(stored(u"/shop/dev/A"_s), "fits"_ba);
    }

    void correctionReplacesOnlyOneRequestInSet()
    {
        const QString id = m_site
                               ->json(u"change /shop/prod/ --generate DB_USER --generate "
                                      u"DB_PASSWORD --reason x"_s)[u"id"]
                               .toString();
        const QString second = m_site->pending().last();
        VERIFY_MATCH(run(u"request correct %1 --generate DB_PASSWORD"_s.arg(id)),
                     u"(?s)^2 .*%1 +\\S+/DB_PASSWORD.*--key value"_s.arg(second.first(8)));
        VERIFY_MATCH(run(u"request correct %1 --value-stdin value"_s.arg(second), "fixed"),
                     u"^0 "_s);
        // The set's ID still works after its first request has been replaced.
        for (const QByteArray &value : {"first"_ba, "second"_ba}) {
            const auto correct = m_site->open(u"request correct %1 --key value"_s.arg(id));
            QVERIFY2(correct->hasNext("Correct params:/shop/prod/db-user? [y/N]"),
                     correct->shown());
            correct->type("y\n");
            QVERIFY2(enterTwice(*correct, "New value for params:/shop/prod/db-user", value) &&
                         correct->exitCode() == 0,
                     correct->shown());
        }
        QCOMPARE(m_site->pending().size(), 2);
        m_site->approve(m_site->pending());
        VERIFY_MATCH(run(u"request watch "_s + id), u"^0 "_s);
        QCOMPARE(stored(u"/shop/prod/db-user"_s), "second"_ba);
        QCOMPARE(stored(u"/shop/prod/DB_PASSWORD"_s), "fixed"_ba);
    }

    void correctionBySetIdNeverGuessesBetweenSecretsWithSameKey()
    {
        const QString url = m_site->sbctl.programs.databaseUrl();
        runSql(url, "UPDATE workflow_definitions SET min_approvers = min_approvers + 1");
        const auto restore = qScopeGuard([&] {
            runSql(url, "UPDATE workflow_definitions SET min_approvers = min_approvers - 1");
        });
        QJsonArray bodies;
        for (const QString &name : {u"one"_s, u"two"_s})
            bodies.append(
                QJsonObject{{u"target_provider_type"_s, u"file"_s},
                            {u"target_secret_ref"_s, name},
                            {u"justification"_s, u"x"_s},
                            {u"key_values"_s, QJsonObject{{u"PASSWORD"_s, u"g00d-v4lue"_s},
                                                          {name, u"0ther-v4lue"_s}}}});
        const QString id = m_site->sbctl.submitSet(u"patch"_s, bodies).first();
        const QStringList before = m_site->pending();
        QCOMPARE(before.size(), 2);
        const QString correct = u"request correct %1 "_s.arg(id);
        for (const QString &key : {u"PASSWORD"_s, u"two"_s, u"NEW"_s})
            VERIFY_MATCH(
                run(correct + u"--yes --value-stdin "_s + key, "n3w-v4lue"),
                u"(?s)^2 .*%1 +files:two.*add --secret files:one"_s.arg(before[1].first(8)));
        QCOMPARE(m_site->pending(), before);

        VERIFY_MATCH(run(correct + u"--secret two --value-stdin PASSWORD"_s, "n3w-v4lue"),
                     u"^0 "_s);
        QCOMPARE(m_site->pending().first(), id);
        VERIFY_MATCH(run(correct + u"--value-stdin one"_s, "n3w-v4lue"), u"^0 "_s);
        const auto terminal = m_site->open(correct + u"--key PASSWORD"_s);
        QVERIFY2(terminal->hasNext("Correct files:one? [y/N]"), terminal->shown());
        terminal->type("y\n");
        QVERIFY2(enterTwice(*terminal, "Value for PASSWORD in files:one", "th1rd-v4lue") &&
                     terminal->exitCode() == 0,
                 terminal->shown());
        VERIFY_MATCH(run(u"request cancel "_s + id), u"^0 "_s);
    }

    void correctionAcceptsKeyNameAsOriginallyTyped()
    {
        const QString id = changeOfTwo(u"/shop/prod/"_s, u"DB_USER"_s, u"DB_PASSWORD"_s);
        VERIFY_MATCH(run(u"request correct %1 --value-file DB_USER=%2"_s.arg(
                         id, m_site->fileWith("from a file"))),
                     u"^0 "_s);
        m_site->approve(m_site->pending());
        VERIFY_MATCH(run(u"request watch "_s + id), u"^0 "_s);
        QCOMPARE(stored(u"/shop/prod/db-user"_s), "from a file"_ba);
    }

    void correctingReasonPointsToRequestsThatStillHaveOldReason()
    {
        const QString id = changeOfTwo(u"/shop/prod/"_s, u"DB_USER"_s, u"DB_PASSWORD"_s);
        const QString second = m_site->pending().last();
        const QString first = run(u"request correct %1 --reason OPS-12"_s.arg(id));
        const QString last = run(u"request correct %1 --reason OPS-12"_s.arg(second));
        VERIFY_MATCH(run(u"request cancel "_s + m_site->pending().last()), u"^0 "_s);
        VERIFY_MATCH(first, u"(?s)^0 .*only changes the reason.*correct "_s + second.first(8));
        VERIFY_MATCH(last, u"(?s)^0 (?!.*only changes the reason)"_s);
    }

    void theRequesterSeesHowManyApprovalsAreNeeded()
    {
        const QString url = m_site->sbctl.programs.databaseUrl();
        runSql(url, "UPDATE workflow_definitions SET min_approvers = 2 WHERE min_approvers = 1");
        const auto change =
            m_site->open(u"change /shop/prod/ --generate DB_USER --generate API_URL --reason x"_s);
        QVERIFY2(change->exitCode() == 0, change->shown());
        runSql(url, "UPDATE workflow_definitions SET min_approvers = 1 WHERE min_approvers = 2");
        VERIFY_MATCH(run(u"request cancel "_s + newestSet()), u"^0 "_s);
        QVERIFY2(change->has("Each secret needs 2 approvals."), change->shown());
    }

    void correctingWithdrawnRequestFailsAndShowsStatus()
    {
        const QString id = changeOfTwo(u"/shop/prod/"_s, u"DB_USER"_s, u"DB_PASSWORD"_s);
        VERIFY_MATCH(run(u"request cancel "_s + id), u"^0 "_s);
        VERIFY_MATCH(run(u"request correct %1 --reason y"_s.arg(id)),
                     u"^1 .*status is “withdrawn”"_s);
    }

    void partiallyFailedSetUndoCanBeRetried()
    {
        const QString id = changeOfTwo(u"/shop/pair/"_s, u"A"_s, u"B"_s);
        VERIFY_MATCH(run(u"request watch "_s + id), u"^0 "_s);
        m_site->parameters.put(u"/shop/pair/B"_s, "outside");
        const QString undo = u"request undo %1 --set --reason x --wait"_s.arg(id);
        VERIFY_MATCH(run(undo), u"(?s)^1 .*1 of 2 secrets was written"_s);
        const QString failed = m_site->sql(
            u"SELECT id FROM access_requests WHERE status = 'failed' AND undoes_id IS NOT NULL"_s);
        const QString original =
            m_site->sql(u"SELECT undoes_id FROM access_requests WHERE id = '%1'"_s.arg(failed));
        VERIFY_MATCH(run(u"request undo %1 --reason x"_s.arg(failed)),
                     u"(?s)^6 .*sbctl request undo "_s + original.first(8));
        VERIFY_MATCH(run(undo), u"^2 .*Someone has changed “params:/shop/pair/B” since"_s);
        VERIFY_MATCH(run(undo + u" --anyway"_s), u"^0 "_s);
        QCOMPARE(stored(u"/shop/pair/A"_s) + stored(u"/shop/pair/B"_s), "oldold"_ba);
        VERIFY_MATCH(run(undo), u"(?s)^6 .*already been undone.*Nothing in this set"_s);
    }

    void aSetCanBeUndoneAsAWhole()
    {
        const QString id = m_site
                               ->json(u"change /shop/undo/ --generate A --generate B --generate "
                                      u"NEW --reason x --wait"_s)[u"id"]
                               .toString();
        const auto one = m_site->open(u"request undo %1 --reason x"_s.arg(id));
        QVERIFY2(one->hasNext("/A and params:/shop/undo/B.") && replyTo(*one, "[y/N] ", "n") &&
                     one->exitCode() == 1,
                 one->shown());

        const QString later =
            m_site->json(u"change /shop/undo/B --generate value --reason x --wait"_s)[u"id"]
                .toString();
        VERIFY_MATCH(run(u"request undo %1 --set --reason x"_s.arg(later)),
                     u"^2 .*not part of a set"_s);
        const QString undo = u"request undo %1 --set --reason x --wait"_s.arg(id);
        VERIFY_MATCH(run(undo), u"^2 .*/shop/undo/B”.*--anyway"_s);
        const int before = m_site->requestCount();
        VERIFY_MATCH(run(undo + u" --anyway"_s), u"(?s)^6 .*only undoes \\S+/A and .*add --yes"_s);
        QCOMPARE(m_site->requestCount(), before);
        VERIFY_MATCH(run(undo + u" --anyway --yes"_s),
                     u"(?s)^0 .*/NEW:.*Can't be undone. This request created the secret"_s);
        QCOMPARE(statusesOf(newestSet()), u"executed executed"_s);
        QCOMPARE(stored(u"/shop/undo/A"_s) + stored(u"/shop/undo/B"_s), "oldold"_ba);
    }

    void anOpenSetCannotBeUndone()
    {
        const QString id = m_site
                               ->json(u"change /shop/prod/ --generate DB_USER --generate API_URL "
                                      u"--reason x"_s)[u"id"]
                               .toString();
        VERIFY_MATCH(run(u"request undo %1 --set --reason x"_s.arg(id)), u"^6 .*hasn't finished"_s);
        VERIFY_MATCH(run(u"request cancel "_s + id), u"^0 "_s);
        VERIFY_MATCH(run(u"request undo %1 --set --reason x"_s.arg(id)),
                     u"(?s)^6 .*not written.*Nothing in this set can be undone"_s);
    }

    void folderCopyCreatesReadSetThenChangeSet()
    {
        const QString output =
            run(u"copy /shop/staging/ /shop/prod/ API_URL LOG_LEVEL --reason OPS-3 --yes"_s);
        VERIFY_MATCH(output, u"(?s)^0 .*read 2 secrets in \\S+/staging/.*Check the value of "
                             u"\\S+/LOG_LEVEL: ends with a line break.*change 2 secrets in"_s);
        QVERIFY(!output.contains(u"https://staging"_s));
        const QString id = newestSet();
        QCOMPARE(m_site->sql(u"SELECT string_agg(DISTINCT justification, '|') FROM access_requests "
                             u"WHERE set_id = '%1'"_s.arg(id)),
                 u"OPS-3 (copy from /shop/staging/)"_s);
        m_site->approve(m_site->pending());
        VERIFY_MATCH(run(u"request watch "_s + id), u"^0 "_s);
        QCOMPARE(stored(u"/shop/prod/API_URL"_s), "https://staging"_ba);
        QCOMPARE(stored(u"/shop/prod/LOG_LEVEL"_s), "debug\n"_ba);
    }

    void copyStopsIfASourceChangesAfterItsRead()
    {
        const auto copy = m_site->open(
            u"copy /shop/prod/ params:/stale/ DB_PASSWORD API_URL --reason x --yes --anyway"_s);
        QVERIFY2(copy->has("read 2 secrets"), copy->shown());
        const QStringList reads = m_site->pending();
        m_site->approve(reads.first(1));
        QTRY_COMPARE(statusesOf(reads.first()), u"executed pending"_s);
        const QString change =
            m_site->json(u"change /shop/prod/ --generate DB_PASSWORD --reason x"_s)[u"id"]
                .toString();
        m_site->approve({change});
        VERIFY_MATCH(run(u"request watch "_s + change), u"^0 "_s);
        m_site->approve(reads.sliced(1));
        QVERIFY2(copy->exitCode() == 6 && copy->has("changed or deleted after"), copy->shown());
        QVERIFY(m_site->parameters.versions(u"/stale/DB_PASSWORD"_s).empty());
    }

    void aCopyCanCrossStores()
    {
        VERIFY_MATCH(
            run(u"copy /shop/staging/ azure:copy-* API_URL LOG_LEVEL --reason x --wait --yes"_s),
            u"^0 "_s);
        QCOMPARE(m_site->azure.content(u"copy-api-url"_s), "https://staging"_ba);
        VERIFY_MATCH(run(u"copy /shop/staging/ params:/all/ --all --reason x --wait --yes"_s),
                     u"^0 "_s);
        QCOMPARE(stored(u"/all/api.url"_s) + stored(u"/all/LOG_LEVEL"_s),
                 "https://stagingdebug\n"_ba);
        VERIFY_MATCH(run(u"copy /shop/staging/ /all/ API_URL --as URL --reason x --wait"_s),
                     u"^0 "_s);
        QCOMPARE(stored(u"/all/URL"_s), "https://staging"_ba);
    }

    void copyNamesItsReadIfTheSourceNameContainsAValue()
    {
        for (const QString &sides : {u"/billing/staging/ params:/billing/dev/ --all"_s,
                                     u"checkout-api files:checkout-copy"_s}) {
            const QJsonObject change =
                m_site->json(u"copy %1 --reason x --wait --yes"_s.arg(sides));
            QCOMPARE(change[u"status"].toString(), u"executed"_s);
            const QString read = m_site->sql(
                u"SELECT left(coalesce(set_id, id)::text, 8) FROM access_requests "
                u"WHERE justification LIKE '%(copy to %' ORDER BY created_at DESC LIMIT 1"_s);
            QCOMPARE(change[u"justification"].toString(), u"x (copy from request %1)"_s.arg(read));
        }
        QCOMPARE(stored(u"/billing/dev/SSM_PATH"_s), "/billing/staging"_ba);
    }

    void copyKeepsEachSecretInItsSubfolder()
    {
        const QString options = u" --reason x --wait --yes"_s;
        VERIFY_MATCH(run(u"copy /slashes/from/ /slashes/to/ --all"_s + options), u"^0 "_s);
        for (const QString &key : u"api/key db/user db_user mail_host"_s.split(u' '))
            QCOMPARE(stored(u"/slashes/to/"_s + key), key.toUtf8());
        QCOMPARE(stored(u"/slashes/to/API_KEY"_s), "old"_ba);
        QCOMPARE(stored(u"/slashes/to/mail/host"_s), "old"_ba);

        VERIFY_MATCH(run(u"copy /slashes/from/ /slashes/typed/ API_KEY"_s + options), u"^0 "_s);
        QCOMPARE(stored(u"/slashes/typed/Api/Key"_s), "api/key"_ba);
        QCOMPARE(stored(u"/slashes/typed/API_KEY"_s), "old"_ba);
    }

    void runNamesVariablesInUpperCase()
    {
        const QString start = u"run --reason x --secret /shop/staging/"_s;
        VERIFY_MATCH(run(start + u"api.url -- printenv API_URL"_s),
                     u"(?s)^0 .*\nhttps://staging\n$"_s);
        VERIFY_MATCH(run(start + u" --key api-url --env L=log.level --env U=API_URL -- printenv "
                                 u"API_URL U L"_s),
                     u"(?s)^0 .*read 2 secrets.*\nhttps://staging\nhttps://staging\ndebug\n\n$"_s);
        VERIFY_MATCH(run(start + u" --all -- sh -c \"echo $API_URL-$SUB_DEEP-\""_s),
                     u"(?s)^0 .*LOG_LEVEL.*Last discovery: .*\nhttps://staging-deep-\n$"_s);
    }

    void runGroupsSeparateSecretsIntoSetOnlyWithTogetherFlag()
    {
        const QString line = u"--secret db --key USER --secret mail --key SMTP --secret db --key "
                             u"PORT --reason x -- printenv USER SMTP PORT"_s;
        const QString values = u"(?s)^0 .*\nshop\nrelay\n5432\n$"_s;
        VERIFY_MATCH(run(u"run "_s + line), values);
        QCOMPARE(newestSet(), QString());
        VERIFY_MATCH(run(u"run --together "_s + line), values);
        QCOMPARE(statusesOf(newestSet()), u"executed executed"_s);
    }

    void runWithdrawsRemainingReadsIfOneIsRejected()
    {
        const auto command = m_site->open(
            u"run --secret /shop/prod/ --key DB_USER --key API_URL --reason x -- echo started"_s);
        QVERIFY2(command->has("read 2 secrets"), command->shown());
        const QStringList members = m_site->pending();
        VERIFY_MATCH(
            m_site->sbctl
                .runLine(u"approver"_s, u"reject %1 --reason no --yes"_s.arg(members.last()))
                .ending(),
            u"^0 "_s);
        QVERIFY2(command->exitCode() == 125 && command->has("/shop/prod/db-user: ") &&
                     command->has("1 request was withdrawn."),
                 command->shown());
        QCOMPARE(statusesOf(members.first()), u"cancelled rejected"_s);
    }

    void timedAccessNeedsNoSecondApproval()
    {
        runSql(m_site->sbctl.programs.databaseUrl(),
               "UPDATE workflow_definitions SET max_access_seconds = 28800");
        const QString line = u"run --secret /shop/prod/ --key DB_USER --key API_URL --for 4h "
                             u"--reason x --timeout 60s -- printenv API_URL"_s;
        const auto first = m_site->open(line);
        QVERIFY2(first->has("read 2 secrets"), first->shown());
        m_site->approve(m_site->pending());
        QVERIFY2(first->exitCode() == 0, first->shown());
        VERIFY_MATCH(run(line),
                     u"(?s)^0 .*timed access, which ends in [34] hours.*\nhttps://staging\n$"_s);
    }

    void fiftySecretsArePolledWithOneCall()
    {
        const auto singleFetches = [&] {
            return m_site->sbctl.programs.logs().count(R"("GET","route":"/api/v1/requests/{id}")");
        };
        const qsizetype before = singleFetches();
        QVERIFY(before > 0);
        const QString output = run(u"run --secret /many/50/ --all --reason x -- printenv P1 P50"_s);
        VERIFY_MATCH(output, u"(?s)^0 .*\n1\n50\n$"_s);
        QCOMPARE(output.count(u"/many/50/P"_s), 50);
        QVERIFY2(output.count(u'\n') < 15, qPrintable(output));
        QCOMPARE(singleFetches(), before);
    }

    void userWithoutListPermissionMustGiveExactNames()
    {
        runSql(m_site->sbctl.programs.databaseUrl(),
               "UPDATE roles SET permissions = permissions - 'secret.list' "
               "WHERE name = 'developer'");
        VERIFY_MATCH(run(u"change params:/shop/dev/ A B --reason x"_s),
                     u"^2 .*cannot see.*--key"_s);
        VERIFY_MATCH(run(u"run --secret params:/shop/dev/ --all --reason x -- true"_s),
                     u"^125 .*secret\\.list"_s);
        VERIFY_MATCH(run(u"run --secret params:/shop/twins/ --env A=db-user --env B=DB_USER "
                         u"--reason x -- true"_s),
                     u"^125 .*“db-user” and “DB_USER”"_s);
        VERIFY_MATCH(run(u"change params:/shop/dev/ --generate a --generate B --reason x --wait"_s),
                     u"(?s)^0 .*uses the exact names"_s);
        QCOMPARE(stored(u"/shop/dev/a"_s).size(), 32);
        QCOMPARE(stored(u"/shop/dev/B"_s).size(), 32);
    }
};

QTEST_GUILESS_MAIN(TestSbctlFolders)
#include "tst_sbctl_folders.moc"
