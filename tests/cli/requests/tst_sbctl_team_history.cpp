// A developer finds a colleague's changes in a secret's history, and undoes them by their short
// IDs. The administrator plays the colleague.
#include "tests/cli/requests/folder_site.h"

using namespace Qt::StringLiterals;
using namespace sb::test;

class TestSbctlTeamHistory : public QObject
{
    Q_OBJECT

    std::unique_ptr<FolderSite> m_site;

    QString idOfChangeTo(const QString &name)
    {
        return m_site->sql(u"SELECT id FROM access_requests WHERE type = 'patch' AND undoes_id IS "
                           u"NULL AND effective_ref = '%1'"_s.arg(name));
    }

    QString undo(const QString &name, const QString &options = {})
    {
        return m_site->run(
            u"request undo %1 --reason back --wait %2"_s.arg(idOfChangeTo(name).first(8), options));
    }

    QByteArray stored(const QString &name) { return m_site->parameters.content(name); }

private Q_SLOTS:

    void initTestCase()
    {
        m_site = std::make_unique<FolderSite>();
        for (const QString &name :
             u"copy/A copy/B one/A one/B half/A half/B half/C part/A part/B"_s.split(u' '))
            m_site->parameters.put(u"/shop/"_s + name, "old");
        for (const QString &name : {u"/shop/staging/A"_s, u"/shop/staging/B"_s})
            m_site->parameters.put(name, "new");
        m_site->startAgent(u"aws-params"_s, u"params"_s, m_site->parameters.settings());
    }

    void cleanupTestCase() { m_site.reset(); }

    void teammateFindsAndUndoesARelease()
    {
        VERIFY_MATCH(
            m_site->asAdmin(u"copy /shop/staging/ /shop/copy/ A B --reason OPS-20 --yes --wait"_s),
            u"^0 "_s);
        const QString id = idOfChangeTo(u"/shop/copy/B"_s).first(8);
        VERIFY_MATCH(m_site->run(u"show "_s + idOfChangeTo(u"/shop/copy/A"_s).first(8)),
                     u"^5 .*run: sbctl secret history /shop/copy/A\n"_s);
        const auto history = m_site->open(u"secret history /shop/copy/B --key value"_s);
        QCOMPARE(history->exitCode(), 0);
        VERIFY_MATCH(
            history->lines().join(u'\n'),
            u"Request %1, in a set of 2. No approval was required.\n +Reason: OPS-20\n"_s.arg(id));
        VERIFY_MATCH(m_site->run(u"show "_s + id),
                     u"^5 .*run: sbctl secret history /shop/copy/B\n"_s);

        VERIFY_MATCH(undo(u"/shop/copy/B"_s), u"^0 "_s);
        QCOMPARE(stored(u"/shop/copy/A"_s) + stored(u"/shop/copy/B"_s), "oldold"_ba);
        VERIFY_MATCH(undo(u"/shop/copy/B"_s), u"(?s)^6 .*already been undone"_s);
    }

    void teammateUndoesOnlyOneMember()
    {
        VERIFY_MATCH(
            m_site->asAdmin(u"change /shop/one/ --generate A --generate B --reason x --wait"_s),
            u"^0 "_s);
        VERIFY_MATCH(undo(u"/shop/one/A"_s, u"--only"_s), u"^0 "_s);
        QCOMPARE(stored(u"/shop/one/A"_s), "old"_ba);
        QVERIFY(stored(u"/shop/one/B"_s) != "old");
    }

    void setIdWorksIfTheFirstMemberFailed()
    {
        VERIFY_MATCH(
            m_site->asAdmin(
                u"change /shop/half/ --generate A --generate B --generate C --reason x --wait"_s),
            u"^0 "_s);
        const QString setId = idOfChangeTo(u"/shop/half/A"_s);
        QCOMPARE(
            m_site->sql(u"SELECT count(*) FROM access_requests WHERE set_id = '%1'"_s.arg(setId)),
            u"3"_s);
        QString owner = m_site->sbctl.programs.databaseUrl();
        runSql(owner.replace(u"sb_app"_s, u"sb_owner"_s),
               "SET session_replication_role = replica; "
               "UPDATE access_requests SET status = 'failed' WHERE id = '" +
                   setId.toLatin1() + "'");

        // The ID must not stand in for another member.
        VERIFY_MATCH(undo(u"/shop/half/A"_s, u"--only"_s), u"^5 "_s);
        const QString partial = m_site->run(u"request undo --reason back "_s + setId);
        VERIFY_MATCH(partial, u"(?s)^6 .*Can't undo 1 more that may not have been written"_s);
        QVERIFY(!partial.contains(u"/shop/half/A"));
        VERIFY_MATCH(undo(u"/shop/half/A"_s, u"--yes"_s), u"^0 "_s);
        QCOMPARE(stored(u"/shop/half/B"_s) + stored(u"/shop/half/C"_s), "oldold"_ba);
    }

    void membersOutsideTheScopeAreOnlyCounted()
    {
        VERIFY_MATCH(
            m_site->asAdmin(u"change /shop/part/ --generate A --generate B --reason x --wait"_s),
            u"^0 "_s);
        runSql(m_site->sbctl.programs.databaseUrl(),
               R"(UPDATE user_roles SET scope = '{"secret_ref_prefix":"/shop/part/A"}'
                  WHERE role_id = (SELECT id FROM roles WHERE name = 'developer'))");
        VERIFY_MATCH(undo(u"/shop/part/B"_s), u"^5 .*Could not find request"_s);
        const QString partial = undo(u"/shop/part/A"_s);
        VERIFY_MATCH(partial,
                     u"(?s)^6 .*Can't undo 1 more that .*you don't have permission to see"_s);
        QVERIFY(!partial.contains(u"/shop/part/B"));
        VERIFY_MATCH(undo(u"/shop/part/A"_s, u"--yes"_s), u"^0 "_s);
        QCOMPARE(stored(u"/shop/part/A"_s), "old"_ba);
    }
};

QTEST_GUILESS_MAIN(TestSbctlTeamHistory)
#include "tst_sbctl_team_history.moc"
