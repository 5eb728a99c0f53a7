// How sbctl submits a set: in few calls, and whole or not at all. All calls go through a relay that
// counts them and can lose or hold back a response.
#include "tests/cli/requests/folder_site.h"
#include "tests/support/fakes/scripted_http_server.h"

#include <atomic>

#include <QJsonArray>
#include <QJsonDocument>
#include <QJsonObject>
#include <QScopedValueRollback>
#include <QSemaphore>
#include <QTcpSocket>

using namespace Qt::StringLiterals;
using namespace sb::test;

namespace {

const QByteArray submitPath = "/api/v1/request-sets";

ScriptedResponse forward(const QUrl &server, const ScriptedRequest &request)
{
    QByteArray message = request.method + ' ' + request.target + " HTTP/1.1\r\n";
    for (const auto &[name, value] : request.headers) {
        if (name != "connection" && name != "accept-encoding")
            message += name + ": " + value + "\r\n";
    }
    QTcpSocket socket;
    socket.connectToHost(server.host(), static_cast<quint16>(server.port()));
    socket.write(message + "connection: close\r\n\r\n" + request.body);
    QByteArray reply;
    while (socket.waitForReadyRead(deadlineMs))
        reply += socket.readAll();
    const qsizetype headEnd = reply.indexOf("\r\n\r\n");
    if (headEnd < 0)
        return {.cut = true};
    ScriptedResponse response{.status = reply.mid(9, 3).toInt(), .body = reply.mid(headEnd + 4)};
    for (const QByteArray &line : reply.first(headEnd).split('\n').sliced(1)) {
        const QByteArray name = line.left(line.indexOf(':')).toLower();
        if (name != "connection" && name != "content-length")
            response.headers.emplace_back(name, line.mid(name.size() + 1).trimmed());
    }
    return response;
}

QJsonObject asFailed(QJsonObject request)
{
    request.insert(u"status"_s, u"failed"_s);
    request.insert(u"failure_reason"_s, u"It can't start."_s);
    return request;
}

QByteArray withFirstMemberFailed(const QByteArray &body)
{
    QJsonArray members = QJsonDocument::fromJson(body).array();
    members.replace(0, asFailed(members.first().toObject()));
    return QJsonDocument(members).toJson();
}

} // namespace

class TestSbctlSetSubmission : public QObject
{
    Q_OBJECT

    std::unique_ptr<FolderSite> m_site;
    std::unique_ptr<ScriptedHttpServer> m_relay;
    QString m_directServer;
    /// How many of the next submissions lose their response.
    std::atomic<int> m_responsesToLose = 0;
    /// If set, the next submission's response waits for `m_release`.
    std::atomic<bool> m_holdsResponse = false;
    std::atomic<bool> m_failsFirstMember = false;
    std::atomic<bool> m_failsFetchedRequest = false;
    /// If set, the next list of a request's values is empty, as it is before the agent finishes.
    std::atomic<bool> m_hidesWraps = false;
    /// If positive, the relay refuses the submission that brings it to zero.
    std::atomic<int> m_submissionsUntilRefusal = 0;
    std::atomic<bool> m_refusesRequestDetails = false;
    QSemaphore m_release;
    std::size_t m_earlierCalls = 0;

    ScriptedResponse relay(const QUrl &server, const ScriptedRequest &request)
    {
        if (request.target == submitPath && --m_submissionsUntilRefusal == 0)
            return {.status = 403};
        if (m_refusesRequestDetails && request.method == "GET" &&
            (request.target.startsWith("/api/v1/requests/") || request.target.contains("set_id=")))
            return {.status = 403};
        ScriptedResponse response = forward(server, request);
        if (request.target.endsWith("/wraps") && m_hidesWraps.exchange(false))
            response.body = "[]";
        if (request.method == "GET" && request.target.startsWith("/api/v1/requests/") &&
            m_failsFetchedRequest.exchange(false))
            response.body =
                QJsonDocument(asFailed(QJsonDocument::fromJson(response.body).object())).toJson();
        if (request.target != submitPath)
            return response;
        if (m_holdsResponse.exchange(false) && !m_release.tryAcquire(1, deadlineMs))
            qFatal("The test didn't release the response");
        if (m_failsFirstMember.exchange(false))
            response.body = withFirstMemberFailed(response.body);
        response.cut = m_responsesToLose > 0;
        if (response.cut)
            --m_responsesToLose;
        return response;
    }

    /// Returns the calls since the last time.
    std::vector<ScriptedRequest> takeCalls()
    {
        const auto all = m_relay->requests();
        return {all.begin() + static_cast<qsizetype>(std::exchange(m_earlierCalls, all.size())),
                all.end()};
    }

    /// Like takeCalls(), but returns the paths, except those that contain one of `ignored`.
    QStringList takeTargets(const QByteArrayList &ignored = {})
    {
        QStringList targets;
        for (const ScriptedRequest &call : takeCalls()) {
            if (std::ranges::none_of(
                    ignored, [&](const QByteArray &part) { return call.target.contains(part); }))
                targets.append(QString::fromUtf8(call.target));
        }
        return targets;
    }

    QString newestSet()
    {
        return m_site->sql(
            u"SELECT set_id FROM access_requests ORDER BY created_at DESC LIMIT 1"_s);
    }

    QString lookupCount()
    {
        return m_site->sql(
            u"SELECT count(*) FROM sync_jobs WHERE discover_target LIKE 'secret:%'"_s);
    }

    QString statusesOfNewestSet()
    {
        return m_site->sql(
            u"SELECT string_agg(status, ' ' ORDER BY created_at) FROM access_requests WHERE set_id = '%1'"_s
                .arg(newestSet()));
    }

    QString fileWithKeys(const QByteArray &prefix, int count, const QByteArray &value,
                         const QByteArray &more = {})
    {
        QByteArray lines;
        for (int at = 1; at <= count; ++at)
            lines += prefix + QByteArray::number(at) + '=' + value + '\n';
        return m_site->fileWith(lines + more);
    }

    /// Presses Ctrl+C after the server has created the set, but before sbctl knows. Calls
    /// `meanwhile` in between.
    std::unique_ptr<Terminal> interrupt(const QString &line,
                                        const std::function<void()> &meanwhile = {})
    {
        const int before = m_site->requestCount();
        m_holdsResponse = true;
        auto terminal = m_site->open(line);
        if (!waitUntil([&] { return m_site->requestCount() > before; }))
            qFatal("Nothing was submitted: %s", terminal->shown());
        terminal->type("\x03");
        if (!terminal->has("^C"))
            qFatal("Ctrl+C didn't arrive: %s", terminal->shown());
        if (meanwhile)
            meanwhile();
        m_release.release();
        return terminal;
    }

private Q_SLOTS:

    void initTestCase()
    {
        m_site = std::make_unique<FolderSite>();
        for (const QString &name : {u"prod/A"_s, u"prod/B"_s, u"dev/A"_s, u"dev/B"_s})
            m_site->parameters.put(u"/shop/"_s + name, "old");
        for (int at = 1; at <= 50; ++at)
            m_site->parameters.put(u"/many/P%1"_s.arg(at), "old");
        QJsonObject fiftyKeys;
        for (int at = 1; at <= 50; ++at)
            fiftyKeys.insert(u"K%1"_s.arg(at), u"v%1"_s.arg(at));
        QVERIFY(QFile::copy(m_site->fileWith(QJsonDocument(fiftyKeys).toJson()),
                            m_site->files.filePath(u"fifty.json"_s)));
        for (int at = 1; at <= 101; ++at)
            m_site->parameters.put(u"/shop/prod/large/L%1"_s.arg(at), QByteArray::number(at));
        for (int at = 1; at <= 300; ++at)
            m_site->parameters.put(u"/huge/H%1"_s.arg(at), QByteArray::number(at));
        m_site->start();
        m_relay = std::make_unique<ScriptedHttpServer>(
            [this, server = QUrl(m_site->sbctl.server)](const ScriptedRequest &request) {
                return relay(server, request);
            });
        m_directServer = std::exchange(m_site->sbctl.server, m_relay->url().toString());
        m_site->sbctl.login(u"developer"_s);
    }

    void cleanupTestCase()
    {
        m_relay.reset();
        m_site.reset();
    }

    void init() { (void)takeCalls(); }

    void fiftyChangesAndTheirUndoTakeAtMostSixteenCallsEach()
    {
        const QString id = m_site
                               ->json(u"change /many/ --reason x --env-file "_s +
                                      fileWithKeys("P", 50, "new"))[u"id"]
                               .toString();
        const QStringList ofChange = takeTargets();
        QVERIFY2(ofChange.size() <= 16, qPrintable(ofChange.join(u'\n')));
        VERIFY_MATCH(m_site->run(u"request watch "_s + id), u"^0 "_s);
        QCOMPARE(m_site->parameters.content(u"/many/P50"_s), "new"_ba);

        (void)takeCalls();
        const QString undo = m_site->json(u"request undo --reason x "_s + id)[u"id"].toString();
        const QStringList ofUndo = takeTargets();
        QVERIFY2(ofUndo.size() <= 16, qPrintable(ofUndo.join(u'\n')));
        VERIFY_MATCH(m_site->run(u"request watch "_s + undo), u"^0 "_s);
        QCOMPARE(m_site->parameters.content(u"/many/P50"_s), "old"_ba);
    }

    void fiftyNewSecretsTakeAtMostSixteenCallsAndShareTheirWarnings()
    {
        const auto change = m_site->open(u"change /shop/prod/ --reason x --env-file "_s +
                                         fileWithKeys("NEW", 50, "n3w"));
        QVERIFY2(change->hasNext("All 50 secrets:") && replyTo(*change, "[y/N] ", "y") &&
                     change->exitCode() == 0,
                 change->shown());
        const QStringList calls = takeTargets();
        QVERIFY2(calls.size() <= 16, qPrintable(calls.join(u'\n')));
        QCOMPARE(QByteArray(change->shown()).count("will create the secret"), 1);
        VERIFY_MATCH(change->lines().join(u'\n'), u"params:/shop/prod/NEW50 +new"_s);
        VERIFY_MATCH(m_site->run(u"request cancel "_s + newestSet()), u"^0 "_s);
    }

    void fiftyValuesAreRevealedWithOneCall_data()
    {
        QTest::addColumn<QString>("line");
        QTest::addColumn<QString>("output");
        QTest::addColumn<int>("listings");
        QString keys;
        for (int at = 1; at <= 50; ++at)
            keys += u" --key K%1"_s.arg(at);
        QTest::newRow("run") << u"run --secret files:fifty --reason x%1 -- printenv K50"_s.arg(keys)
                             << u"v50"_s << 0;
        QTest::newRow("read") << u"read files:fifty --reason x"_s + keys << u"K50=v50"_s << 0;
        QTest::newRow("read all") << u"read files:fifty --reason x"_s << u"K50=v50"_s << 1;
        QTest::newRow("run a set")
            << u"run --secret /many/ --all --reason x -- printenv P50"_s << u"(old|new)"_s << 0;
    }

    void fiftyValuesAreRevealedWithOneCall()
    {
        QFETCH(QString, line);
        QFETCH(QString, output);
        QFETCH(int, listings);
        VERIFY_MATCH(m_site->run(line), u"(?s)^0 .*"_s + output + u'\n');
        QStringList calls = takeTargets({"set_id="});
        // The number of polls depends on the agent's speed.
        static const QRegularExpression poll(u"/requests/[-0-9a-f]{36}$"_s);
        calls.removeIf([](const QString &call) { return call.contains(poll); });
        QVERIFY2(calls.size() <= 6 && calls.filter(u"/reveals"_s).size() == 1 &&
                     calls.filter(u"/wraps"_s).size() == listings,
                 qPrintable(calls.join(u'\n')));
    }

    void copyOfFiftyNeedsNoCallPerSecret()
    {
        VERIFY_MATCH(m_site->run(u"copy /many/ params:/copies/ --all --reason x"_s), u"^0 "_s);
        // The set is fetched to start the wait, when it ends, and again right before the reveal.
        const QStringList calls = takeTargets({});
        QVERIFY2(calls.size() <= 27 && calls.filter(u"set_id="_s).size() <= 3,
                 qPrintable(calls.join(u'\n')));
        // The agent says the same about every parameter that it creates.
        const QString result = m_site->run(u"request watch "_s + newestSet());
        VERIFY_MATCH(result, u"(?s)^0 .*Note: every secret"_s);
        QCOMPARE(result.count(u"Note:"_s), 1);
        QVERIFY(!result.contains(u"Needs attention"));
    }

    void runOfFiftyTakesAtMostSixteenCallsAndNoKeyLookups()
    {
        QString named = u"--together"_s;
        for (int at = 1; at <= 50; ++at)
            named += u" --secret /many/P%1"_s.arg(at);
        runSql(m_site->sbctl.programs.databaseUrl(), "UPDATE secrets SET key_names = NULL");
        runSql(m_site->sbctl.programs.databaseUrl(),
               "UPDATE sync_jobs SET created_at = created_at - interval '1 hour'");
        const QString before = lookupCount();
        for (const QString &secrets : {u"--secret /many/ --all"_s, named}) {
            // At a terminal, sbctl also previews the reads.
            const auto run = m_site->open(u"run %1 --reason x -- true"_s.arg(secrets));
            QVERIFY2(run->exitCode() == 0, run->shown());
            const QStringList calls = takeTargets();
            QVERIFY2(calls.size() <= 16, qPrintable(calls.join(u'\n')));
            qInfo("%lld calls", calls.size());
        }
        QCOMPARE(lookupCount(), before);
    }

    void threeHundredParametersWorkWithDefaultLimits()
    {
        VERIFY_MATCH(m_site->run(u"run --secret /huge/ --all --reason x -- printenv H1 H99 H300"_s),
                     u"(?s)^0 .*\n1\n99\n300\n$"_s);
        const QStringList calls = takeTargets();
        QVERIFY2(calls.size() <= 30, qPrintable(calls.join(u'\n')));
        qInfo("%lld calls", calls.size());
    }

    void largeFolderIsReadInSetsThatOneCommandApproves()
    {
        const QString before = lookupCount();
        const auto run = m_site->open(
            u"run --secret /shop/prod/large/ --all --reason x -- printenv L1 L99 L101"_s);
        QVERIFY2(run->has(" --set"), run->shown());
        const QString command = QRegularExpression(u"sbctl (approve( \\w{8}){3} --set)"_s)
                                    .match(QString::fromUtf8(run->shown()))
                                    .captured(1);
        // The relay handles one call at a time, and sbctl is waiting in one.
        const QScopedValueRollback direct(m_site->sbctl.server, m_directServer);
        VERIFY_MATCH(m_site->sbctl.runLine(u"approver"_s, command).ending(), u"^0 "_s);
        QVERIFY2(run->exitCode() == 0, run->shown());
        VERIFY_MATCH(run->lines().join(u'\n'), u"\n1\n99\n101\\s*$"_s);
        QCOMPARE(lookupCount(), before);
    }

    void changeInSeveralSetsNeedsConfirmationBeforeAnyRead()
    {
        const int before = m_site->requestCount();
        for (const QString &line :
             {u"copy /shop/prod/large/ params:/shop/prod/copy/ --all"_s,
              QString(u"change /shop/dev/ --env-file "_s + fileWithKeys("N", 51, "new"))})
            VERIFY_MATCH(m_site->run(line + u" --reason x"_s),
                         u"(?s)^6 .*split into [23] sets.*add --yes"_s);
        QCOMPARE(m_site->requestCount(), before);
    }

    void copyChecksTheReasonWithItsSetNumberBeforeAnyRead()
    {
        const int before = m_site->requestCount();
        // This leaves room for the name of either folder, but not for the set's number as well.
        const QString reason(3965, u'x');
        VERIFY_MATCH(m_site->run(u"copy /shop/prod/large/ params:/shop/prod/copy/ --all --yes "
                                 u"--timeout 1s --reason "_s +
                                 reason),
                     u"(?s)^1 .*4,?000"_s);
        QCOMPARE(m_site->requestCount(), before);
    }

    void waitCoversEverySetAndPrintsOneDocument()
    {
        const QString options = u" --reason split --yes --wait"_s;
        QCOMPARE(m_site->json(u"change params:/split/ --env-file "_s +
                              fileWithKeys("S", 51, "new") + options)[u"justification"],
                 u"split (set 1 of 2)"_s);
        VERIFY_MATCH(m_site->run(u"copy /split/ params:/split-copy/ --all"_s + options), u"^0 "_s);
        for (int at = 1; at <= 51; ++at)
            QCOMPARE(m_site->parameters.content(u"/split-copy/S%1"_s.arg(at)), "new"_ba);
        // Only the agent knows the limit of the standard tier.
        const QString file = fileWithKeys("S", 50, "newer", "S51=" + QByteArray(5000, 'a'));
        VERIFY_MATCH(m_site->run(u"change /split/ --env-file "_s + file + options),
                     u"(?s)^1 .*Failed: \\S+/S51 .*1 of 2 sets did not finish"_s);
    }

    void failureOfALaterSetWithdrawsTheEarlierOnes()
    {
        m_submissionsUntilRefusal = 2;
        VERIFY_MATCH(m_site->run(u"change /shop/prod/ --reason x --yes --env-file "_s +
                                 fileWithKeys("W", 51, "new")),
                     u"(?s)^[^0].*had already been requested, and was withdrawn"_s);
        m_submissionsUntilRefusal = 3;
        VERIFY_MATCH(m_site->run(u"run --secret /shop/prod/large/ --all --reason x -- true"_s),
                     u"(?s)^125 .*68 requests were withdrawn"_s);
        QCOMPARE(m_site->pending(), QStringList());
    }

    void failuresAreShownAfterNotes()
    {
        // Only the agent knows the limit of the standard tier.
        VERIFY_MATCH(m_site->run(u"change /shop/dev/ --reason x --wait --yes --env-file "_s +
                                 m_site->fileWith("A=" + QByteArray(5000, 'a') + "\nC=c\nD=d\n")),
                     uR"(Note: \S+/C \(\w+\) and \S+/D .*\n.*Failed: \S+/A )"_s);
        VERIFY_MATCH(m_site->sbctl.shownBy(u"developer"_s, u"request list --limit 1"_s),
                     uR"(\[2 of 3 written\])"_s);
    }

    void refusedMemberIsNamedAndNothingIsRequested()
    {
        const int before = m_site->requestCount();
        // Only the server checks the length of a random value.
        const QString output = m_site->run(
            u"change /shop/dev/ --reason x --value-file A=%1 --generate B --length 3"_s.arg(
                m_site->fileWith("new")));
        VERIFY_MATCH(output, u"(?s)^1 .*/B” can't be requested, so none"_s);
        QVERIFY2(!output.contains(u"requests["_s), qPrintable(output));
        QCOMPARE(m_site->requestCount(), before);
    }

    void anyMemberThatFailsRightAwayFailsTheCommand()
    {
        for (std::atomic<bool> *fails : {&m_failsFirstMember, &m_failsFetchedRequest}) {
            *fails = true;
            VERIFY_MATCH(m_site->run(u"change /shop/prod/ --generate A --generate B --reason x"_s),
                         u"(?s)^1 .*failed. It can't start."_s);
            VERIFY_MATCH(m_site->run(u"request cancel "_s + newestSet()), u"^0 "_s);
        }
    }

    void revealCanBeRetriedIfTheValuesArriveMeanwhile()
    {
        const QString id = m_site->json(u"request read /shop/dev/A --reason x"_s)[u"id"].toString();
        VERIFY_MATCH(m_site->run(u"request watch "_s + id), u"^0 "_s);
        m_hidesWraps = true;
        VERIFY_MATCH(m_site->run(u"reveal "_s + id), u"^6 .*just arrived"_s);
        VERIFY_MATCH(m_site->run(u"reveal "_s + id), u"^0 "_s);
    }

    void emptyValuesDoNotHideAPlaceholder()
    {
        const QString line = u"change /shop/dev/ --reason x --env-file "_s +
                             fileWithKeys("E", 21, "", "Z_PASS=changeme\n");
        VERIFY_MATCH(m_site->run(line), u"^2 .*The values of E1, .*E21 are empty"_s);
        VERIFY_MATCH(m_site->run(QString(line).replace(u"/shop/dev/"_s, u"files:app"_s) +
                                 u" --allow-empty"_s),
                     u"(?s)^6 .*Z_PASS: looks like a placeholder"_s);
    }

    void lostResponseIsRetriedWithTheSameKey()
    {
        const int before = m_site->requestCount();
        m_responsesToLose = 2;
        VERIFY_MATCH(m_site->run(u"change /shop/prod/ --generate A --generate B --reason x"_s),
                     u"(?s)^0 .*change 2 secrets"_s);
        QByteArrayList keys;
        for (const ScriptedRequest &call : takeCalls()) {
            if (call.target == submitPath)
                keys.append(call.header("idempotency-key"));
        }
        QCOMPARE(keys, QByteArrayList(3, keys.value(0)));
        QCOMPARE(m_site->requestCount(), before + 2);
        VERIFY_MATCH(m_site->run(u"request cancel "_s + newestSet()), u"^0 "_s);
    }

    void unknownOutcomeIsReportedAsWholeOrNothing()
    {
        m_responsesToLose = 100;
        const QString output =
            m_site->run(u"change /shop/prod/ --generate A --generate B --reason x"_s);
        m_responsesToLose = 0;
        VERIFY_MATCH(output, u"(?s)^[^0].*Either the whole set was requested, or none of it"_s);
        QCOMPARE(statusesOfNewestSet(), u"pending pending"_s);
        VERIFY_MATCH(m_site->run(u"request cancel "_s + newestSet()), u"^0 "_s);
    }

    void interruptionWithdrawsTheWholeSet()
    {
        const auto change =
            interrupt(u"change /shop/prod/ --generate A --generate B --reason x --yes"_s);
        QVERIFY2(change->has("was withdrawn, so nothing will be written"), change->shown());
        QCOMPARE(statusesOfNewestSet(), u"cancelled cancelled"_s);

        const auto run =
            interrupt(u"run --secret /shop/prod/ --key A --key B --reason x --yes -- true"_s);
        QVERIFY2(run->has("2 requests were withdrawn."), run->shown());
        QCOMPARE(statusesOfNewestSet(), u"cancelled cancelled"_s);
    }

    void lateInterruptionSaysThatTheSetWasRequested()
    {
        const auto change =
            interrupt(u"change /shop/dev/ --generate A --generate B --reason x --yes"_s,
                      [&] { QTRY_COMPARE(statusesOfNewestSet(), u"executed executed"_s); });
        QVERIFY2(change->has("the whole set had already been requested"), change->shown());
    }

    void pendingUndoIsShownAndASecondOneNeedsConfirmation()
    {
        const QString id =
            m_site->json(u"change /shop/prod/ --generate A --generate B --reason x"_s)[u"id"]
                .toString();
        m_site->approve(m_site->pending());
        VERIFY_MATCH(m_site->run(u"request watch "_s + id), u"^0 "_s);
        const QString undo = m_site->json(u"request undo --reason x "_s + id)[u"id"].toString();
        const QString hint =
            u"An undo of this set is pending. To see it, run: sbctl show "_s + undo.first(8);
        VERIFY_MATCH(m_site->sbctl.shownBy(u"developer"_s, u"show "_s + id), hint);
        VERIFY_MATCH(m_site->sbctl.shownBy(u"developer"_s, u"request list --limit 2"_s),
                     id.first(8) +
                         uR"(: change 2 secrets in \S+ \[executed\].*\[undo pending\])"_s);
        const auto again = m_site->open(u"request undo --reason x "_s + id);
        QVERIFY2(again->hasNext(hint.toUtf8()) && replyTo(*again, "[y/N] ", "n") &&
                     again->exitCode() == 1,
                 again->shown());
        QCOMPARE(newestSet(), undo);
    }

    /// Runs last, because it lists plain keys.
    void plainCopySaysIfItsValuesCannotBeShown()
    {
        runSql(m_site->sbctl.programs.databaseUrl(),
               R"(UPDATE workflow_definitions SET plain_keys = '["L1", "L2", "L3"]')");
        m_refusesRequestDetails = true;
        const auto copy = [&](const QString &keys) {
            const QString line = u"copy /shop/prod/large/ params:/shop/prod/plain/ --yes "
                                 u"--reason x "_s;
            return m_site->sbctl.runLine(u"developer"_s, line + keys).ending();
        };
        VERIFY_MATCH(copy(u"L1"_s), u"(?s)^0 .*The request was created, but its values could"_s);
        VERIFY_MATCH(copy(u"L2 L3"_s), u"(?s)^0 .*The set was created, but its values could"_s);
    }
};

QTEST_GUILESS_MAIN(TestSbctlSetSubmission)
#include "tst_sbctl_set_submission.moc"
