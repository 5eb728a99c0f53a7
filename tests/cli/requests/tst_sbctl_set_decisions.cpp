// Approving, rejecting, withdrawing, listing and watching sets with sbctl.
#include "tests/cli/requests/parameter_site.h"
#include "tests/cli/text_checks.h"

using namespace Qt::StringLiterals;
using namespace sb::test;

class TestSbctlSetDecisions : public QObject
{
    Q_OBJECT

    static constexpr int parameterCount = 110;
    const QStringList m_login{u"/shop/prod/DB_USER"_s, u"/shop/prod/DB_PASSWORD"_s};
    const QStringList m_teams{u"/shop/prod/web/A"_s, u"/shop/prod/pay/A"_s, u"/shop/prod/pay/B"_s};
    std::unique_ptr<ParameterSite> m_site;
    int m_usedNames = 0;

    static QString nameAt(int index) { return u"/shop/prod/P%1"_s.arg(index, 3, 10, QChar(u'0')); }

    /// Returns existing parameters that no other request has touched, and so have no warnings.
    QStringList freshNames(int count)
    {
        QStringList names;
        while (names.size() < count && m_usedNames < parameterCount)
            names.append(nameAt(m_usedNames++));
        return names;
    }

    QString shownTo(const char *person, const QString &line) const
    {
        return m_site->fixture.shownBy(QString::fromLatin1(person), line);
    }

    QString correct(const QString &id, const QString &name)
    {
        return m_site->change(name, {{u"corrects_id"_s, id}});
    }

private Q_SLOTS:

    void initTestCase()
    {
        QStringList names = m_login + m_teams;
        for (int index = 0; index < parameterCount; ++index)
            names.append(nameAt(index));
        m_site = std::make_unique<ParameterSite>(names);
        m_site->run("admin", u"workflow update standard --max-access 4h --yes"_s);
    }

    void cleanupTestCase() { m_site.reset(); }

    /// docs/approving.md has this example.
    void oneConfirmationApprovesTheSet()
    {
        const QStringList ids = m_site->changeTogether(m_login);
        const QString title = ids[0].first(8) + u": change 2 secrets in /shop/prod/"_s;
        const auto watch = m_site->open("developer", u"request watch "_s + ids[1]);
        VERIFY_SHOWS(watch, title, u"Nothing is written until both secrets are approved."_s);

        const auto terminal = m_site->open("approver", u"approve "_s + ids[0].first(8));
        VERIFY_SHOWS(terminal, u"Approve both? [y/N]"_s);
        QCOMPARE(
            terminal->lines().first(7),
            (QStringList{u"Developer wants to change 2 secrets in shop/prod. [Production]"_s,
                         u"  Requester: Developer (developer@secret-broker.dev)"_s,
                         u"  Reason: OPS-1"_s, u"  /shop/prod/DB_USER      replaced"_s,
                         u"  /shop/prod/DB_PASSWORD  replaced"_s,
                         u"  The values were checked for common mistakes only."_s,
                         u"If you approve, the set's 2 secrets will be written one by one."_s}));
        terminal->type("y\n");
        VERIFY_SHOWS(terminal, u"You approved 2 of 2."_s);
        QCOMPARE(terminal->exitCode(), 0);
        VERIFY_SHOWS(watch, u"Done. 2 of 2 secrets were written."_s);
        QCOMPARE(watch->exitCode(), 0);
        for (const QString &name : m_login)
            QCOMPARE(m_site->parameters.content(name), "n3w-v4lue"_ba);
    }

    void setIsCollapsedToOneRowOnlyInTerminal()
    {
        const QStringList names = freshNames(5);
        const QStringList ids = m_site->changeTogether(names, {{names[3], u"changeme"_s}});
        const QString title = ids[0].first(8) + u": change 5 secrets in /shop/prod/ "_s;
        const QString inbox = shownTo("approver", u"inbox"_s);
        VERIFY_MATCH(inbox, title + uR"(.*\[value problem\])"_s);
        VERIFY_MATCH(inbox, u"1 request is waiting"_s);
        VERIFY_MATCH(shownTo("developer", u"request list"_s), title + uR"(\[pending\])"_s);
        VERIFY_MATCH(shownTo("developer", u"request list --limit 1"_s), title);
        QCOMPARE(m_site->run("approver", u"inbox -o json"_s).json().toArray().size(), 5);
        QCOMPARE(m_site->run("approver", u"inbox"_s).out.count('\n'), 6);

        const QString shown = shownTo("approver", u"show "_s + ids[4]);
        for (qsizetype at = 0; at < ids.size(); ++at)
            VERIFY_MATCH(shown, u"%1  %2  pending  replaced"_s.arg(ids[at].first(8), names[at]));
        VERIFY_MATCH(QString::fromUtf8(m_site->run("approver", u"show "_s + ids[4]).out),
                     u"\nset: +"_s + ids[0]);
        m_site->run("developer", u"request cancel "_s + ids[4]);
    }

    void showListsEveryCommentOnTheSet()
    {
        const QStringList ids = m_site->changeTogether(freshNames(2));
        for (const QString &text : {u"Objection"_s, u"Postscript"_s})
            m_site->run("approver", u"request comment --text %1 %2"_s.arg(text, ids[1]));
        m_site->run("developer", u"request comment --text Answer "_s + ids[1]);
        VERIFY_MATCH(shownTo("admin", u"show "_s + ids[0]),
                     uR"((?s)\| Objection.*\| Postscript.*\| Answer)"_s);
        m_site->run("developer", u"request cancel "_s + ids[0]);
    }

    void membersWithWarningsAreListedFirstAndConfirmedSeparately()
    {
        const QStringList names = freshNames(2) << u"/shop/prod/NEW1"_s << u"/shop/prod/NEW2"_s;
        const QStringList ids = m_site->changeTogether(names, {{names[1], u"changeme"_s}});
        const auto terminal = m_site->open("approver", u"approve "_s + ids[0]);
        VERIFY_SHOWS(terminal, u"For %1:"_s.arg(names[1]), u"looks like a placeholder"_s,
                     u"For /shop/prod/NEW1 and /shop/prod/NEW2:"_s, u"No agent has reported"_s,
                     names[1], names[2], names[3], names[0],
                     u"Include %1 despite the value problem? [y/N]"_s.arg(names[1]));
        terminal->type("n\n");
        VERIFY_SHOWS(terminal,
                     u"Include /shop/prod/NEW1 and /shop/prod/NEW2 despite the warning? [y/N]"_s);
        terminal->type("y\n");
        VERIFY_SHOWS(terminal, u"Approve 3 of the 4? [y/N]"_s);
        QCOMPARE(m_site->states(ids), u"pending pending pending pending"_s);
        terminal->type("y\n");
        QCOMPARE(terminal->exitCode(), 6);
        QCOMPARE(QByteArray(terminal->shown()).count("No agent has reported"), 1);
        QCOMPARE(m_site->states(ids), u"voted pending voted voted"_s);
        m_site->run("developer", u"request cancel "_s + ids[0]);
    }

    void skippedMemberKeepsExitCodeOfEarlierFailure()
    {
        const QStringList names = freshNames(1) << u"/shop/prod/NEW3"_s;
        const QStringList ids = m_site->changeTogether(names, {{names[0], u"changeme"_s}});
        const auto terminal = m_site->open("approver", u"approve "_s + ids[0]);
        VERIFY_SHOWS(terminal, u"despite the value problem? [y/N]"_s);
        terminal->type("y\n");
        VERIFY_SHOWS(terminal, u"despite the warning? [y/N]"_s);
        terminal->type("n\n");
        VERIFY_SHOWS(terminal, u"Approve 1 of the 2? [y/N]"_s);
        m_site->run("approver", u"logout"_s);
        m_site->fixture.login(u"approver"_s);
        terminal->type("y\n");
        VERIFY_SHOWS(terminal, u"Not approved: "_s, u"Skipped: "_s);
        QCOMPARE(terminal->exitCode(), 3);
        m_site->run("developer", u"request cancel "_s + ids[0]);
    }

    void warningSharedByAllMembersPromptsOnce()
    {
        const QStringList ids = m_site->readTogether(freshNames(3), {{u"access_seconds"_s, 3600}});
        const auto terminal = m_site->open("approver", u"approve "_s + ids[1]);
        VERIFY_SHOWS(terminal, u"read 3 secrets"_s, u"Warning: Access for 1 hour"_s,
                     u"Approve all 3 despite the warning? [y/N]"_s);
        terminal->type("y\n");
        QCOMPARE(terminal->exitCode(), 0);
        QCOMPARE(QByteArray(terminal->shown()).count("Access for 1 hour"), 1);
        QCOMPARE(m_site->states(ids), u"done done done"_s);
    }

    void fiftyMembersTakeOneLineEach()
    {
        const QStringList ids = m_site->changeTogether(freshNames(50));
        const auto terminal = m_site->open("approver", u"approve --alike "_s + ids[7]);
        VERIFY_SHOWS(terminal, u"Approve all 50? [y/N]"_s);
        terminal->type("y\n");
        QCOMPARE(terminal->exitCode(), 0);
        QVERIFY2(terminal->lines().size() < 60, terminal->shown());
        QVERIFY(m_site->run("developer", u"request watch "_s + ids[0]).out.endsWith("executed\n"));
    }

    void requestCorrectedDuringPromptIsShownBeforeAnyVote()
    {
        const QStringList names = freshNames(2);
        const QStringList ids = m_site->changeTogether(names);
        const auto first = m_site->open("approver", u"approve "_s + ids[0]);
        VERIFY_SHOWS(first, u"[y/N]"_s);
        const QString corrected = correct(ids[0], names[0]);
        first->type("y\n");
        VERIFY_SHOWS(first, u"Not approved. The requester has corrected"_s, u"Correction: "_s,
                     u"Include %1? [y/N]"_s.arg(names[0]));
        first->type("y\n");
        VERIFY_SHOWS(first, u"Approve both? [y/N]"_s);
        QCOMPARE(m_site->states({corrected, ids[1]}), u"pending pending"_s);
        VERIFY_MATCH(m_site->tryRun("approver", u"approve --set --yes "_s + ids[0]).ending(),
                     u"^6 .*has been corrected"_s);

        first->type("y\n");
        QCOMPARE(first->exitCode(), 0);
        const QJsonValue watched =
            m_site->run("developer", u"request watch -o json "_s + ids[0]).json();
        QCOMPARE(watched[u"id"], corrected);
        QCOMPARE(watched[u"status"], u"executed"_s);
    }

    void scriptApprovesOnlyNamedMemberUnlessSetFlagIsGiven()
    {
        const QStringList ids = m_site->changeTogether(freshNames(5));
        VERIFY_MATCH(m_site->tryRun("approver", u"approve "_s + ids[0]).ending(), u"^0 .*--set"_s);
        QCOMPARE(m_site->open("approver", u"approve --yes "_s + ids[1])->exitCode(), 0);
        QCOMPARE(m_site->states(ids), u"voted voted pending pending pending"_s);

        const SbctlRun rest = m_site->run("approver", u"approve --set -o json "_s + ids[0]);
        QCOMPARE(rest.json().toArray().size(), 3);
        QCOMPARE(rest.json()[2][u"result"], u"approved"_s);
        QCOMPARE(m_site->states(ids), u"done done done done done"_s);
    }

    void onlyRequestsNamedOnCommandLineAreApproved()
    {
        const QStringList ids = m_site->changeTogether(freshNames(3));
        const auto terminal = m_site->open("approver", u"approve %1 %2"_s.arg(ids[0], ids[2]));
        VERIFY_SHOWS(terminal, u"Approve 2 of the 3? [y/N]"_s);
        terminal->type("y\n");
        QCOMPARE(terminal->exitCode(), 0);
        QCOMPARE(m_site->states(ids), u"voted pending voted"_s);
        m_site->run("developer", u"request cancel "_s + ids[0]);
    }

    void approverOnlySeesAndDecidesTheirOwnPart()
    {
        m_site->addSam(u"--scope secret_ref_prefix=/shop/prod/pay/"_s);
        const QStringList ids = m_site->changeTogether(m_teams);
        const QString inbox = shownTo("sam", u"inbox"_s);
        VERIFY_MATCH(inbox, ids[2].first(8) + u": change 3 secrets: .* and 1 more"_s);
        const QString shown = shownTo("sam", u"show "_s + ids[1]);
        VERIFY_MATCH(shown, u"and 1 more that you can't see"_s);
        VERIFY_MATCH(
            m_site->tryRun("sam", u"request emergency --set --yes --reason down "_s + ids[1])
                .ending(),
            u"^4 .*must cover every request"_s);

        const auto terminal = m_site->open("sam", u"approve "_s + ids[1]);
        VERIFY_SHOWS(terminal, u"1 other request in this set needs someone else's approval."_s,
                     u"Approve 2 of the 3? [y/N]"_s);
        terminal->type("y\n");
        QCOMPARE(terminal->exitCode(), 0);
        QCOMPARE(m_site->states(ids), u"pending voted voted"_s);
        QVERIFY(!QString(inbox + shown + QString::fromUtf8(terminal->shown())).contains(u"web"));
        m_site->run("developer", u"request cancel "_s + ids[0]);
    }

    void rejectionEndsTheWholeSetOfChanges()
    {
        const QStringList names = freshNames(2);
        const QStringList ids = m_site->changeTogether(names);
        for (const char *typedAnswer : {"n\n", "y\n"}) {
            QCOMPARE(m_site->states(ids), u"pending pending"_s);
            const auto terminal = m_site->open("approver", u"reject --reason Later "_s + ids[1]);
            VERIFY_SHOWS(terminal, names[0], names[1], u"Reject the whole set? [y/N]"_s);
            terminal->type(typedAnswer);
            QCOMPARE(terminal->exitCode(), *typedAnswer == 'y' ? 0 : 1);
        }
        QCOMPARE(m_site->states(ids), u"rejected rejected"_s);
        const SbctlRun watched = m_site->tryRun("developer", u"request watch "_s + ids[0]);
        QCOMPARE(watched.out, "rejected\n"_ba);
        VERIFY_MATCH(watched.ending(), u"^1 .*Rejected by Approver.*Reason: Later"_s);
        QCOMPARE(m_site->request(ids[1]).value(u"reject_reason"), u"Later"_s);

        const QStringList named = m_site->changeTogether(names);
        m_site->run("approver", u"reject --yes --reason no "_s + named.join(u' '));
        QCOMPARE(m_site->states(named), u"rejected rejected"_s);
    }

    void originalSetIdRejectsOrCancelsCorrectedSet()
    {
        const QStringList names = freshNames(2);
        for (const auto &[person, command, status] :
             {std::tuple("approver", u"reject --reason no "_s, u"rejected rejected"_s),
              {"developer", u"request cancel "_s, u"cancelled cancelled"_s}}) {
            const QStringList ids = m_site->changeTogether(names);
            const QString corrected = correct(ids[0], names[0]);
            m_site->run(person, command + ids[0]);
            QCOMPARE(m_site->states({corrected, ids[1]}), status);
        }
    }

    void replacedMemberDoesNotStandForItsSetInAScript()
    {
        const QStringList names = freshNames(2);
        const QStringList ids = m_site->changeTogether(names);
        const QString corrected = correct(ids[1], names[1]);
        QCOMPARE(m_site->tryRun("approver", u"reject --reason no "_s + ids[1]).exitCode, 6);
        QCOMPARE(m_site->states({ids[0], corrected}), u"pending pending"_s);
        m_site->run("developer", u"request cancel "_s + ids[0]);
    }

    void rejectingOneReadLeavesRestOfSetPending()
    {
        const QStringList ids = m_site->readTogether(freshNames(4));
        m_site->run("approver", u"reject --reason no "_s + ids[1]);
        QCOMPARE(m_site->states(ids), u"pending rejected pending pending"_s);
        const auto terminal = m_site->open("developer", u"request cancel "_s + ids[0]);
        VERIFY_SHOWS(terminal, u"Not included: "_s + ids[1].first(8), u"rejected."_s,
                     u"Withdraw 3 of the 4? [y/N]"_s);
        terminal->type("y\n");
        VERIFY_SHOWS(terminal, u"You withdrew 3 of 3."_s);
        QCOMPARE(terminal->exitCode(), 0);
        QCOMPARE(m_site->states(ids), u"cancelled rejected cancelled cancelled"_s);
    }

    void emergencyCoversEveryMemberThatNeedsApproval()
    {
        m_site->fixture.login(u"approver"_s);
        const QStringList ids = m_site->changeTogether(freshNames(3));
        m_site->run("admin", u"approve "_s + ids[0]);
        const QString emergency = u"request emergency --reason down "_s;
        VERIFY_MATCH(m_site->tryRun("approver", emergency + ids[1]).ending(), u"^2 .*add --set"_s);
        m_site->run("approver", emergency + ids[0] + u" --set --yes"_s);
        QCOMPARE(m_site->states(ids), u"done done done"_s);
        const QString reviews = shownTo("admin", u"inbox"_s);
        QCOMPARE(reviews.count(u"emergency to review"_s), 1);

        const QStringList reads = m_site->readTogether(freshNames(2));
        const auto terminal = m_site->open("approver", emergency + reads[0]);
        VERIFY_SHOWS(terminal, u"Approve both in an emergency? [y/N]"_s);
        terminal->type("y\n");
        QCOMPARE(terminal->exitCode(), 0);
        QCOMPARE(m_site->states(reads), u"done done"_s);
    }

    void emergencyQuestionMentionsConcernsOfApprovedMember()
    {
        m_site->fixture.login(u"approver"_s);
        const QStringList names = freshNames(2);
        const QStringList ids = m_site->changeTogether(names);
        m_site->run("admin", u"approve "_s + ids[0]);
        // This gives the approved member a warning, which no other approver would see.
        m_site->change(names[0]);
        m_site->run("admin", u"request comment --text wait "_s + ids[0]);
        const auto terminal =
            m_site->open("approver", u"request emergency --reason down "_s + ids[1]);
        VERIFY_SHOWS(terminal, u"in an emergency despite the comment and the warning? [y/N]"_s);
        terminal->type("y\n");
        VERIFY_SHOWS(terminal, u"Each request must be reviewed by one of its approvers"_s);
        QCOMPARE(terminal->exitCode(), 0);
    }

    void watchNamesTheWriteThatFailed()
    {
        const QStringList names = freshNames(3);
        const QStringList ids = m_site->changeTogether(names);
        // A change fails if its secret has disappeared since it was requested.
        m_site->parameters.remove(names[1]);
        m_site->run("admin", u"job discover aws-params --store eu --wait"_s);
        m_site->run("approver", u"approve --set --yes "_s + ids[0]);
        const auto terminal = m_site->open("developer", u"request watch "_s + ids[0]);
        VERIFY_SHOWS(terminal, u"2 of 3 secrets were written."_s, u"Failed: "_s + names[1]);
        QCOMPARE(terminal->exitCode(), 1);
        QCOMPARE(m_site->request(ids[0]).value(u"status"), u"executed"_s);
        for (const QString &options : {QString(), u" -o json"_s})
            VERIFY_MATCH(
                m_site->tryRun("developer", u"request watch "_s + ids[2] + options).ending(),
                u"(?s)^1 .*2 of 3 secrets.*Failed: "_s + names[1]);
        VERIFY_MATCH(shownTo("developer", u"request list --limit 3"_s),
                     uR"((?s)\[2 of 3 written\].*2 of 3 secrets were written)"_s);
    }
};

QTEST_GUILESS_MAIN(TestSbctlSetDecisions)
#include "tst_sbctl_set_decisions.moc"
