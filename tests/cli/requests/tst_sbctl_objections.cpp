// Nobody approves past a colleague's comment or a problem value with sbctl.
#include "tests/cli/requests/parameter_site.h"
#include "tests/cli/text_checks.h"

using namespace Qt::StringLiterals;
using namespace sb::test;

class TestSbctlObjections : public QObject
{
    Q_OBJECT

    static constexpr int parameterCount = 40;
    std::unique_ptr<ParameterSite> m_site;
    int m_usedNames = 0;

    static QString nameAt(int index) { return u"/shop/test/P%1"_s.arg(index, 2, 10, QChar(u'0')); }

    /// Returns an existing parameter that no other request has touched, and so has no warnings.
    QString freshName()
    {
        if (m_usedNames == parameterCount)
            qFatal("All parameters are used up");
        return nameAt(m_usedNames++);
    }

    QString changeTo(const QString &value)
    {
        return m_site->change(freshName(), {{u"key_values"_s, QJsonObject{{u"value"_s, value}}}});
    }

    void withdraw(const QStringList &ids)
    {
        for (const QString &id : ids) {
            if (m_site->request(id).value(u"status") == u"pending"_s)
                m_site->post("developer", u"/%1/cancel"_s.arg(id), {});
        }
    }

private Q_SLOTS:

    void initTestCase()
    {
        QStringList names;
        for (int index = 0; index < parameterCount; ++index)
            names.append(nameAt(index));
        m_site = std::make_unique<ParameterSite>(names);
        m_site->addSam();
    }

    void cleanupTestCase() { m_site.reset(); }

    void everyCommentIsShownButOnlyAColleagueStopsAScript()
    {
        const QString id = m_site->change(freshName());
        m_site->run("developer", u"request comment --text Wait "_s + id);
        {
            const auto terminal = m_site->open("approver", u"approve "_s + id);
            VERIFY_SHOWS(terminal, u"| Wait"_s, u"anyway? [y/N]"_s);
        }
        const QString objected = m_site->change(freshName());
        for (const QString &text : {u"Stop"_s, u"cc"_s})
            m_site->run("sam", u"request comment --text %1 %2"_s.arg(text, objected));
        VERIFY_MATCH(m_site->tryRun("approver", u"approve "_s + id).ending(),
                     uR"((?s)^0 .*\| Wait)"_s);
        VERIFY_MATCH(m_site->tryRun("approver", u"approve "_s + objected).ending(),
                     uR"((?s)^6 .*\| Stop.*\| cc)"_s);
        withdraw({objected});
    }

    void approverCanGoAheadAfterANewComment()
    {
        m_site->fixture.login(u"approver"_s);
        for (const QString &command : {u"approve "_s, u"request emergency --reason down "_s}) {
            const QStringList ids = m_site->changeTogether({freshName(), freshName()});
            const auto terminal = m_site->open("approver", command + ids[0]);
            VERIFY_SHOWS(terminal, u"Approve both"_s, u"[y/N]"_s);
            m_site->run("sam", u"request comment --text Careful "_s + ids[1]);
            terminal->type("y\n");
            VERIFY_SHOWS(terminal, u"Not approved"_s, u"| Careful"_s, u"[y/N]"_s);
            QCOMPARE(m_site->states(ids), u"pending pending"_s);
            if (command.startsWith(u"approve")) {
                terminal->type("y\n");
                VERIFY_SHOWS(terminal, u"Approve both? [y/N]"_s);
            }
            terminal->type("y\n");
            QCOMPARE(terminal->exitCode(), 0);
            QCOMPARE(m_site->states(ids), u"done done"_s);
        }
    }

    void commentOnApprovedRequestInSetIsShownBeforeFinalVote()
    {
        const QStringList ids = m_site->changeTogether({freshName(), freshName()});
        m_site->run("admin", u"approve "_s + ids[0]);
        m_site->run("sam", u"request comment --text Stop "_s + ids[0]);
        const auto terminal = m_site->open("approver", u"approve "_s + ids[1]);
        VERIFY_SHOWS(terminal, u"| Stop"_s, u"Approve 1 of the 2 despite the comment? [y/N]"_s);
        terminal->type("n\n");
        QCOMPARE(terminal->exitCode(), 1);
        QCOMPARE(m_site->states(ids), u"voted pending"_s);
        withdraw(ids);
    }

    void scriptedApprovalStopsAtCommentsAndValueProblems()
    {
        const QStringList ids{changeTo(u"changeme"_s), changeTo(u"changeme"_s)};
        for (const QString &id : ids)
            m_site->run("sam", u"request comment --text Stop "_s + id);
        const SbctlRun piped = m_site->tryRun("approver", u"approve "_s + ids[0]);
        VERIFY_MATCH(piped.ending(), uR"((?s)^6 (?=.*\| Stop).*Value problem)"_s);
        QVERIFY(!piped.out.contains("Stop"));
        QCOMPARE(m_site->open("approver", u"approve --yes "_s + ids[1])->exitCode(), 0);
        QCOMPARE(m_site->states(ids), u"pending done"_s);
        withdraw(ids);
    }

    void scriptedApprovalPrintsCommentsOnAnyMemberOfSet()
    {
        const QStringList ids = m_site->changeTogether({freshName(), freshName()});
        m_site->run("sam", u"request comment --text Stop "_s + ids[1]);
        for (const QString &command : {u"approve --yes "_s, u"approve --set --yes "_s}) {
            const SbctlRun piped = m_site->run("approver", command + ids[0]);
            VERIFY_MATCH(QString::fromUtf8(piped.error), uR"(commented:\n.*\| Stop)"_s);
            QVERIFY(!piped.out.contains("Stop"));
        }
        QCOMPARE(m_site->states(ids), u"done done"_s);
    }

    void emergencyAndItsReviewMentionObjections()
    {
        const QStringList names{freshName(), freshName(), freshName()};
        const QStringList ids = m_site->changeTogether(names, {{names[1], u"changeme"_s}});
        m_site->run("sam", u"request comment --text Stop "_s + ids[1]);
        const QString despite = u" despite the comment and the value problem?"_s;
        {
            const auto usual = m_site->open("admin", u"approve "_s + ids[0]);
            VERIFY_SHOWS(usual, names[1] + despite);
        }
        m_site->fixture.login(u"approver"_s);
        const auto urgent =
            m_site->open("approver", u"request emergency --reason down "_s + ids[0]);
        VERIFY_SHOWS(urgent, u"written one by one"_s, u"Approve all 3 in an emergency"_s + despite,
                     u"[y/N]"_s);
        urgent->type("y\n");
        VERIFY_SHOWS(urgent, u"must be reviewed by one of its approvers"_s);
        QCOMPARE(urgent->exitCode(), 0);

        VERIFY_MATCH(m_site->fixture.shownBy(u"admin"_s, u"inbox"_s),
                     uR"((?s)change 3 secrets.*\[comment\].*request review ID --set)"_s);
        VERIFY_MATCH(m_site->fixture.shownBy(u"admin"_s, u"show "_s + ids[0]), uR"(\| Stop)"_s);
        const QString review = u"request review --comment needed "_s;
        const auto single = m_site->open("admin", review + ids[1]);
        VERIFY_SHOWS(single, u"| Stop"_s, u"[y/N]"_s);
        single->type("n\n");
        QCOMPARE(single->exitCode(), 1);
        const auto whole = m_site->open("admin", review + ids[0] + u" --set"_s);
        VERIFY_SHOWS(whole, u"| Stop"_s, u"Complete these 3 reviews despite the comment? [y/N]"_s);
        whole->type("y\n");
        VERIFY_SHOWS(whole, u"You reviewed 3 of 3."_s);
        QCOMPARE(whole->exitCode(), 0);
        for (const QString &id : ids)
            QVERIFY(m_site->request(id).value(u"emergency")[u"reviewed_at"].isString());
    }

    void reviewShowsObjectionOnMemberThatWasApprovedNormally()
    {
        const QStringList ids = m_site->changeTogether({freshName(), freshName()});
        m_site->run("admin", u"approve "_s + ids[0]);
        m_site->run("sam", u"request comment --text Stop "_s + ids[0]);
        m_site->fixture.login(u"approver"_s);
        m_site->run("approver", u"request emergency --set --yes --reason down "_s + ids[0]);
        for (const QString &option : {QString(), u" --set"_s})
            VERIFY_MATCH(
                m_site->tryRun("admin", u"request review --comment ok "_s + ids[1] + option)
                    .ending(),
                uR"((?s)^6 .*\| Stop.*Nothing was reviewed)"_s);
    }

    void valueProblemIsShownToApproversOnly()
    {
        const QString id = changeTo(u"s3cr3t-t0ken\n"_s);
        const QString shown = m_site->fixture.shownBy(u"approver"_s, u"show "_s + id);
        // The key's state only appears once the agent has reported the secret's keys.
        VERIFY_MATCH(shown, u"value +(replaced +)?ends with a line break"_s);
        VERIFY_MATCH(shown, u"checked for common mistakes"_s);
        VERIFY_MATCH(m_site->fixture.shownBy(u"approver"_s, u"inbox"_s), uR"(\[value problem\])"_s);
        QVERIFY(!m_site->fixture.shownBy(u"developer"_s, u"show "_s + id).contains(u"line break"));

        const auto terminal = m_site->open("approver", u"approve "_s + id);
        VERIFY_SHOWS(terminal, u"Value problem: ends with a line break"_s, u"anyway? [y/N]"_s);
        terminal->type("\n");
        QCOMPARE(terminal->exitCode(), 1);
        QCOMPARE(m_site->states({id}), u"pending"_s);
        withdraw({id});
    }

    void informationalValueNoteNeedsNoConfirmation()
    {
        const QString id = changeTo(u"first\r\nsecond\r\n"_s);
        VERIFY_MATCH(m_site->fixture.shownBy(u"approver"_s, u"show "_s + id),
                     u"has Windows line endings"_s);
        QCOMPARE(m_site->open("approver", u"approve "_s + id)->exitCode(), 0);
    }
};

QTEST_GUILESS_MAIN(TestSbctlObjections)
#include "tst_sbctl_objections.moc"
