// Commands that take a request's ID either cover its whole set, or say what they have left out.
#include "cli/requests/view/key_view.h"
#include "tests/cli/requests/parameter_site.h"
#include "tests/cli/text_checks.h"

#include <QTemporaryFile>

using namespace Qt::StringLiterals;
using namespace sb::test;

class TestSbctlSetScope : public QObject
{
    Q_OBJECT

    static constexpr int parameterCount = 60;
    const QStringList m_teams{u"/shop/prod/web/A"_s, u"/shop/prod/pay/A"_s, u"/shop/prod/pay/B"_s};
    std::unique_ptr<ParameterSite> m_site;
    int m_usedNames = 0;

    static QString nameAt(int index) { return u"/shop/prod/P%1"_s.arg(index, 2, 10, QChar(u'0')); }

    QStringList freshNames(int count)
    {
        QStringList names;
        while (names.size() < count)
            names.append(nameAt(m_usedNames++));
        return names;
    }

    /// Returns the exit code and what the command has printed at a terminal.
    QString shownTo(const char *person, const QString &line) const
    {
        const auto terminal = m_site->open(person, line);
        const int exitCode = terminal->exitCode();
        return QString::number(exitCode) + u' ' + terminal->lines().join(u'\n');
    }

    void approveAndWait(const QString &setId)
    {
        m_site->run("approver", u"approve --set --yes "_s + setId);
        m_site->run("developer", u"request watch "_s + setId);
    }

    /// Returns the IDs of an executed set of reads with timed access that hasn't started.
    QStringList timedReads(const QStringList &names)
    {
        const QStringList ids = m_site->readTogether(names, {{u"access_seconds"_s, 3600}});
        approveAndWait(ids.first());
        return ids;
    }

    void reveal(const QStringList &ids)
    {
        for (const QString &id : ids)
            m_site->run("developer", u"reveal "_s + id);
    }

    qsizetype runningCount()
    {
        return m_site->run("developer", u"request list --running -o json"_s)
            .json()
            .toArray()
            .size();
    }

private Q_SLOTS:

    void initTestCase()
    {
        QStringList names = m_teams;
        for (int index = 0; index < parameterCount; ++index)
            names.append(nameAt(index));
        m_site = std::make_unique<ParameterSite>(names);
        m_site->run("admin", u"workflow update standard --max-access 4h --yes"_s);
        m_site->addSam(u"--scope secret_ref_prefix=/shop/prod/pay/"_s);
    }

    void cleanupTestCase() { m_site.reset(); }

    void endAccessAlsoClosesUnrevealedRequestsInSet()
    {
        for (const auto &[person, status] :
             {std::pair("developer", u"cancelled"_s), {"approver", u"rejected"_s}}) {
            const QStringList ids = timedReads(freshNames(3));
            reveal(ids.first(2));
            const QString shown = shownTo(person, u"request end-access "_s + ids[0]);
            QCOMPARE(runningCount(), 0);
            VERIFY_MATCH(shown, u"^0 Access has ended for all 3 secrets"_s);
            QCOMPARE(m_site->states(ids), u"done done "_s + status);
            for (const QString &id : ids)
                QCOMPARE_NE(m_site->tryRun("developer", u"reveal "_s + id).exitCode, 0);
            VERIFY_MATCH(shownTo(person, u"request end-access "_s + ids[1]), u"^6 .*has ended"_s);
        }
    }

    void endAccessOnRepeatRevealAlsoEndsOriginalAccess()
    {
        const QStringList names = freshNames(3);
        reveal(timedReads(names));
        const QStringList again = m_site->readTogether(names.first(2));
        QCOMPARE(m_site->states(again), u"done done"_s);
        m_site->run("developer", u"request end-access "_s + again[0]);
        QCOMPARE(runningCount(), 0);
    }

    void endAccessFailsIfAccessRemainsForOtherMembers()
    {
        const QStringList ids = timedReads(m_teams);
        reveal(ids);
        const qsizetype before = runningCount();
        for (const QString &id : ids.last(2)) {
            const QString shown = shownTo("sam", u"request end-access "_s + id);
            VERIFY_MATCH(shown, u"^4 .*remains for 1 other secret in this set"_s);
            QVERIFY(!shown.contains(u"web"));
            QCOMPARE(runningCount(), before - 2);
        }
        // The named member's own access is over.
        m_site->run("developer", u"request end-access "_s + ids[2]);
        QCOMPARE(runningCount(), before - 3);
    }

    void listShowsTheRemainingTimeOfASetWithRunningAccess()
    {
        const QStringList names = freshNames(5);
        const QStringList ids = timedReads(names);
        VERIFY_MATCH(m_site->tryRun("developer", u"reveal "_s + ids[0]).ending(),
                     u"^0 .*only covers %1, one of a set of 5"_s.arg(names[0]));
        reveal({ids[1]});
        const QString list = shownTo("developer", u"request list --running"_s);
        VERIFY_MATCH(list, uR"(read 5 secrets in /shop/prod/ \[[^\]]* left\])"_s);
        QCOMPARE(list.count(u" left]"_s), 1);
        m_site->run("developer", u"request end-access "_s + ids[0]);
    }

    void originalSetIdResolvesToCorrectedRequest()
    {
        const QStringList names = freshNames(2);
        const QStringList ids = m_site->changeTogether(names);
        const QString corrected = m_site->change(names[0], {{u"corrects_id"_s, ids[0]}});
        m_site->run("approver", u"request comment --text thanks "_s + ids[0]);
        QCOMPARE(m_site->request(corrected).value(u"comment_count"), 1);
        VERIFY_MATCH(shownTo("approver", u"request comments "_s + ids[1]),
                     u"have comments:\nsbctl: +"_s + corrected.first(8));
        VERIFY_MATCH(shownTo("approver", u"show "_s + ids[0]),
                     u"(?s)status: +pending.*you can: +approve"_s);
        // The reminder gets as far as looking for a way to reach the approvers.
        VERIFY_MATCH(shownTo("developer", u"request remind "_s + ids[0]), u"cannot be reached"_s);

        VERIFY_MATCH(shownTo("developer", u"request correct --yes --reason OPS-3 "_s + ids[0]),
                     u"^0 (?s).*The rest of the set is unchanged"_s);

        m_site->run("approver", u"reject --reason Later "_s + ids[1]);
        VERIFY_MATCH(shownTo("developer", u"show "_s + ids[0]),
                     u"\nRejected by Approver .*Reason: Later"_s);
    }

    void correctionStopsAtSecretThatIsNotInTheSet()
    {
        const QStringList ids = m_site->changeTogether(freshNames(2));
        const QString correct = u"request correct %1 --yes --reason x --secret "_s.arg(ids[0]);
        VERIFY_MATCH(
            m_site->tryRun("developer", correct + u"/shop/\u202eX"_s).ending(),
            uR"((?s)^2 .*%1.*This set has no secret “/shop/\\u202eX”)"_s.arg(ids[1].first(8)));
        QCOMPARE(m_site->states(ids), u"pending pending"_s);
    }

    void correctionNeedsFullNameOrMountIfMembersShareAPath()
    {
        // A second store would change the names that the other tests expect.
        ParameterSite site({nameAt(0)});
        runSql(site.fixture.programs.databaseUrl(),
               "INSERT INTO stores (provider_type, name) VALUES ('vault', 'us')");
        const auto changeIn = [](const QString &mount) {
            return ParameterSite::changeBody(
                u"app/db"_s, {{u"target_provider_type"_s, u"vault"_s},
                              {u"target_provider_config"_s, QJsonObject{{u"kvMount"_s, mount}}}});
        };
        const QStringList ids =
            site.fixture.submitSet(u"patch"_s, {changeIn(u"kv1"_s), changeIn(u"kv2"_s)});
        const QString &first = ids[0];
        const QString &second = ids[1];
        const QString correct =
            u"request correct %1 --yes --reason x -o json --secret "_s.arg(first);
        VERIFY_MATCH(site.tryRun("developer", correct + u"app/db"_s).ending(),
                     u"(?s)^2 .*%1 +\\S*kv2//app/db.*more than one secret"_s.arg(second.first(8)));
        QCOMPARE(site.states({first, second}), u"pending pending"_s);

        const QString name = site.request(second).value(u"secret_name").toString();
        const QJsonObject made =
            site.request(site.run("developer", correct + name).json()[u"id"].toString());
        QCOMPARE(made[u"corrects_id"].toString(), second);
        QCOMPARE(made[u"target_secret_ref"].toString(), u"app/db"_s);
        QCOMPARE(made[u"secret_name"].toString(), name);

        const QJsonObject byMount = site.request(
            site.run("developer", correct + u"app/db --kv-mount kv1"_s).json()[u"id"].toString());
        QCOMPARE(byMount[u"corrects_id"].toString(), first);
    }

    void correctionRefusesFullNameIfUserHasALockFile()
    {
        ParameterSite site({nameAt(0)});
        runSql(site.fixture.programs.databaseUrl(),
               "INSERT INTO stores (provider_type, name) VALUES ('vault', 'us')");
        const QJsonObject inVault{{u"target_provider_type"_s, u"vault"_s}};
        const QStringList ids =
            site.fixture.submitSet(u"patch"_s, {ParameterSite::changeBody(u"app/db"_s, inVault),
                                                ParameterSite::changeBody(u"app/mail"_s, inVault)});
        const QString &first = ids[0];
        const QString &second = ids[1];

        QTemporaryFile lock;
        QVERIFY(lock.open());
        lock.write("agent: " + QByteArray(32, 'k').toBase64() + "\npeople:\n  ana@example.org: [" +
                   site.run("approver", u"key create"_s).out.trimmed() + R"(]
places:
- {provider_type: vault, kv_mount: kv, secret_ref_prefix: prod/, approvals: 0, request: [ana@example.org]}
)");
        lock.close();
        site.run("developer", u"lock add "_s + lock.fileName());

        const QString correct = u"request correct %1 --yes --reason x --secret "_s.arg(first);
        const QString name = site.request(first).value(u"secret_name").toString();
        VERIFY_MATCH(site.tryRun("developer", correct + name).ending(),
                     u"^2 .*needs the secret's path instead of its full name"_s);
        QCOMPARE(site.states({first, second}), u"pending pending"_s);
        site.run("developer", correct + u"app/db"_s);
        QCOMPARE(site.states({first, second}), u"cancelled pending"_s);
    }

    void everyAlignedLineIsEscapedOnce()
    {
        const QStringList row{u"a\x1b"_s, u"b\n"_s};
        QCOMPARE(sb::cli::alignedLines({row, row}), QStringList(2, u"a\\u001b  b\\u000a"_s));
    }

    void explainFindsTheMemberThatNeedsApproval()
    {
        const QStringList names = freshNames(2);
        const QStringList ids = m_site->changeTogether(names);
        m_site->run("approver", u"approve "_s + ids[0]);
        VERIFY_MATCH(shownTo("developer", u"request explain "_s + ids[0]),
                     u"(?s)secret: +%1.*MAY APPROVE.*only covers %1"_s.arg(names[1]));
        VERIFY_MATCH(shownTo("developer", u"request timeline "_s + ids[0]),
                     u"only covers "_s + names[0]);
        VERIFY_MATCH(shownTo("developer", u"request remind --emergency "_s + ids[0]),
                     u"Approver.* can give emergency approval. .*does not send email"_s);
        VERIFY_MATCH(shownTo("developer", u"show "_s + ids[1]),
                     u"waiting for its set +replaced\n"_s);
        VERIFY_MATCH(shownTo("admin", u"approve --set --yes "_s + ids[0]),
                     u"1 request is already approved"_s);
    }

    void reviewAndRedactListRemainingSetMembers()
    {
        const QStringList names = freshNames(3);
        const QStringList ids = m_site->changeTogether(names);
        const QString corrected = m_site->change(
            names[2], {{u"corrects_id"_s, ids[2]}, {u"justification"_s, u"another reason"_s}});
        VERIFY_MATCH(shownTo("admin", u"request redact "_s + ids[0]),
                     u"was not removed:\nsbctl: +%1  %2\\s*$"_s.arg(corrected.first(8), names[2]));

        const QStringList urgent = m_site->changeTogether(freshNames(2));
        m_site->fixture.login(u"approver"_s);
        m_site->run("approver", u"request emergency --set --yes --reason down "_s + urgent[0]);
        const QString review = u"request review --comment needed "_s;
        VERIFY_MATCH(shownTo("admin", review + urgent[0]),
                     u"their own review:\nsbctl: +"_s + urgent[1].first(8));
        QVERIFY(!shownTo("admin", review + urgent[1]).contains(u"own review"));
    }

    void watchOutputForSetIncludesAgentNotes()
    {
        const QStringList ids = m_site->changeTogether(freshNames(1) << u"/shop/prod/NEW"_s);
        VERIFY_MATCH(shownTo("approver", u"approve --set --yes "_s + ids[0]),
                     u"checked for common mistakes only"_s);
        VERIFY_MATCH(shownTo("developer", u"request watch "_s + ids[0]),
                     u"(?s)Note: /shop/prod/NEW .*KMS"_s);
    }

    void undoReportsResultOrHowToRetry()
    {
        const QStringList names = freshNames(2);
        const QStringList ids = m_site->changeTogether(names);
        approveAndWait(ids[0]);
        const auto undo = [&](const QString &id) {
            const QString undoId =
                m_site->post("developer", u"/%1/undo"_s.arg(id), {{u"justification"_s, u"x"_s}})
                    .value(u"id")
                    .toString();
            m_site->run("approver", u"approve "_s + undoId);
            return undoId;
        };
        VERIFY_MATCH(shownTo("developer", u"request watch "_s + undo(ids[0])),
                     u"value +restored"_s);
        m_site->parameters.put(names[1], "outside");
        const QString failed = undo(ids[1]);
        VERIFY_MATCH(shownTo("developer", u"request watch "_s + failed),
                     u"this secret was not changed"_s);
        VERIFY_MATCH(m_site->tryRun("developer", u"request undo --reason x "_s + failed).ending(),
                     u"undo the original change: "_s + ids[1]);
    }

    void undoneSetSaysSoAndItsUndoIsNotCalledAWarning()
    {
        const QStringList ids = m_site->changeTogether(freshNames(2));
        approveAndWait(ids[0]);
        const QString undo =
            m_site->run("developer", u"request undo --set --reason x -o json "_s + ids[0])
                .json()[u"id"]
                .toString();
        const auto terminal = m_site->open("approver", u"approve "_s + undo);
        VERIFY_SHOWS(terminal, u"Approve both? [y/N]"_s);
        terminal->type("y\n");
        QCOMPARE(terminal->exitCode(), 0);
        m_site->run("developer", u"request watch "_s + undo);
        VERIFY_MATCH(shownTo("developer", u"show "_s + ids[0]),
                     u"2 of 2 secrets were written. 2 changes were later undone."_s);
    }

    void onCallEngineerIsPointedToTheEmergencyCommand()
    {
        m_site->run("admin", u"role create oncall"_s);
        m_site->run("admin", u"grant add developer@secret-broker.dev oncall --yes"_s);
        m_site->run("admin", u"workflow update standard --emergency-role oncall --yes"_s);
        const QString id =
            m_site
                ->post("admin", {},
                       {{u"target_provider_type"_s, u"aws-params"_s},
                        {u"target_secret_ref"_s, u"/shop/prod/UNKNOWN"_s},
                        {u"justification"_s, u"OPS-1"_s},
                        {u"key_values"_s, QJsonObject{{u"value"_s, u"n3w-v4lue"_s}}}})
                .value(u"id")
                .toString();
        const auto terminal = m_site->open("developer", u"approve "_s + id);
        VERIFY_SHOWS(terminal, u"You need the permission secret.approve"_s,
                     u"sbctl request emergency "_s + id.first(8));
        QCOMPARE(terminal->exitCode(), 4);
    }

    void onCallEngineerCanUseIdOfCorrectedSet()
    {
        m_site->run("admin", u"role create night"_s);
        m_site->run("admin", u"workflow update standard --emergency-role night --yes"_s);
        const QByteArray first = "a long enough password\n";
        const QByteArray second = "another long passphrase\n";
        m_site->run("admin", u"user add carl@example.org --password-stdin"_s, first);
        m_site->run("admin", u"grant add carl@example.org night --yes"_s);
        m_site->run("carl", u"login carl@example.org --password-stdin"_s, first);
        m_site->run("carl", u"passwd --password-stdin"_s, first + second);
        m_site->run("carl", u"login carl@example.org --password-stdin"_s, second);
        for (const int idLength : {8, 36}) {
            const QStringList names = freshNames(2);
            const QStringList ids = m_site->changeTogether(names);
            const QString corrected = m_site->change(names[0], {{u"corrects_id"_s, ids[0]}});
            const QString setId = ids[0].first(idLength);
            VERIFY_MATCH(shownTo("carl", u"show "_s + setId), u"(?s)^0 .*"_s + corrected.first(8));
            const QString emergency = u"request emergency --reason down "_s + setId;
            VERIFY_MATCH(m_site->tryRun("carl", emergency + u" --set --yes"_s).ending(),
                         uR"(^6 .*at a terminal without --yes\.\s*$)"_s);
            const auto terminal = m_site->open("carl", emergency);
            VERIFY_SHOWS(terminal, u"Approve both in an emergency"_s, u"[y/N]"_s);
            terminal->type("y\n");
            QVERIFY2(terminal->exitCode() == 0, terminal->shown());
            QCOMPARE(m_site->states({corrected, ids[1]}), u"done done"_s);
        }
    }

    void approveReportsThatAnotherApprovalIsNeeded()
    {
        m_site->run("admin", u"workflow update standard --min-approvers 2"_s);
        const QStringList ids = m_site->changeTogether(freshNames(3));
        m_site->run("approver", u"approve --yes %1 %2"_s.arg(ids[0], ids[1]));
        const QString shown = shownTo("approver", u"approve --set --yes "_s + ids[0]);
        VERIFY_MATCH(shown, u"You already approved 2 requests, which still need"_s);
        QVERIFY2(!shown.contains(u"in this set need"), qPrintable(shown));
        VERIFY_MATCH(
            shown,
            u"You approved 1 of the set's 3 requests.\n1 request that you just approved still needs someone else's"_s);
    }
};

QTEST_GUILESS_MAIN(TestSbctlSetScope)
#include "tst_sbctl_set_scope.moc"
