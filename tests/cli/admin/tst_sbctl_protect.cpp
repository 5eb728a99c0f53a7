// `sbctl protect`.
#include "tests/cli/sbctl_fixture.h"
#include "tests/cli/text_checks.h"
#include "tests/support/programs/terminal.h"

#include <QFile>
#include <QJsonArray>
#include <QJsonObject>
#include <QTest>

using namespace Qt::StringLiterals;
using namespace sb;
using test::SbctlFixture;
using test::SbctlRun;

namespace {

/// A server with two Vault stores, `eu` and `us`.
class TwoStores : public SbctlFixture
{
public:
    TwoStores()
    {
        login(u"admin"_s);
        const QJsonValue agent =
            runLine(u"admin"_s, u"agent create edge --store eu --store us -o json"_s).json();
        const test::Reply reply =
            test::HttpCaller(programs.url())
                .send(
                    {.method = "POST",
                     .path = u"/api/v1/agents/%1/heartbeat"_s.arg(agent[u"agent_id"].toString()),
                     .body =
                         R"({"stores":[{"provider_type":"vault","cluster_name":"eu","default_mount":"kv"},
                                   {"provider_type":"vault","cluster_name":"us","default_mount":"kv"}]})",
                     .headers = {{"X-Agent-Secret", agent[u"agent_secret"].toString().toUtf8()}}});
        if (reply.status >= 300)
            qFatal("heartbeat: %s", reply.body.constData());
    }

    /// Returns the exit code and all output on one line.
    QString admin(const QString &line)
    {
        const SbctlRun result = runLine(u"admin"_s, line);
        return QString(result.ending() + QString::fromUtf8(result.out)).simplified();
    }

    QString protect(const QString &arguments)
    {
        return admin(u"protect --approver approver@secret-broker.dev --anyway "_s + arguments);
    }

    QString unprotect(const QString &arguments)
    {
        return admin(u"unprotect --weaken "_s + arguments);
    }

    QByteArray exported(const QString &options = {})
    {
        return runLine(u"admin"_s, u"export "_s + options).out;
    }

    QString apply(const QByteArray &rules, const QString &options = {})
    {
        QFile file(programs.directory() + u"/rules.yaml"_s);
        if (!file.open(QIODevice::WriteOnly) || file.write(rules) != rules.size())
            qFatal("cannot write %s", qPrintable(file.fileName()));
        file.close();
        return admin(u"apply --yes -f \"%1\" %2"_s.arg(file.fileName(), options));
    }
};

} // namespace

class TestSbctlProtect : public QObject
{
    Q_OBJECT

private Q_SLOTS:

    void protectShowsPlanAndSuggestsMissingFlags()
    {
        SbctlFixture fixture;
        fixture.programs.startAgent();
        fixture.login(u"admin"_s);
        const auto run = [&](const QString &line) { return fixture.runLine(u"admin"_s, line); };
        QTRY_COMPARE(run(u"store list -o json"_s).json().toArray().size(), 1);
        const auto exported = [&] { return QString::fromUtf8(run(u"export"_s).out); };
        const QString protect = u"protect shop/prod/ --approver approver@secret-broker.dev "_s;

        VERIFY_MATCH(run(u"protect shop/prod/"_s).ending(), u"^2 .*--approver-group"_s);
        VERIFY_MATCH(run(protect + u"--approvals two"_s).ending(), u"^2 .*must be a number"_s);
        VERIFY_MATCH(run(protect).ending(), u"^6 .*pass --anyway"_s);
        const SbctlRun tried = run(protect + u"--anyway --dry-run"_s);
        QCOMPARE(tried.exitCode, 0);
        VERIFY_MATCH(QString::fromUtf8(tried.out), u"Create the role “shop/prod approvers”"_s);
        VERIFY_MATCH(QString::fromUtf8(tried.out + tried.error),
                     u"won't be enough people left to approve"_s);
        QVERIFY(!exported().contains(u"shop"_s));

        const SbctlRun saved = run(protect + u"--anyway --approvals 2 --production"_s);
        VERIFY_MATCH(saved.ending(), u"^0 .*Warning: "_s);
        VERIFY_MATCH(QString::fromUtf8(saved.out),
                     u"Saved\\. .* need 2 approvals from shop/prod approvers"_s);
        VERIFY_MATCH(exported(), u"approver_role: .?shop/prod approvers"_s);
        VERIFY_MATCH(run(protect + u"--anyway"_s).ending(), u"^6 .*pass --weaken"_s);
        QVERIFY(run(protect + u"--anyway --weaken -o json"_s).json()[u"is_saved"].toBool());
    }

    void differentApproversAreNotReportedAsWeaker()
    {
        TwoStores site;
        VERIFY_MATCH(site.protect(u"eu:shop/"_s), u"^0 "_s);
        const QString inner = u"eu:shop/prod/ --approvals 2"_s;
        const QString refused = site.protect(inner);
        VERIFY_MATCH(
            refused,
            u"^6 .*pass --weaken.*Stricter: 2 approvals instead of 1\\. Different approvers: "_s);
        QVERIFY2(!refused.contains(u"WEAKER"), qPrintable(refused));

        VERIFY_MATCH(site.unprotect(u"eu:shop/"_s), u"^0 "_s);
        const QString created =
            site.admin(u"workflow update standard --min-approvers 2 --max-access 1h --yes"_s);
        VERIFY_MATCH(created, u"^0 .*sbctl: Rules change for .*Also allows: longer read access"_s);
        QVERIFY2(!created.contains(u"WEAKER"), qPrintable(created));
    }

    void plainKeysAreAddedRemovedAndExported()
    {
        TwoStores site;
        const QString update = u"workflow update eu:shop/prod "_s;
        const auto keys = [&] {
            const QJsonValue workflow =
                site.runLine(u"admin"_s, u"workflow show eu:shop/prod -o json"_s).json();
            return workflow[u"plain_keys"].toVariant().toStringList().join(u' ');
        };
        VERIFY_MATCH(site.protect(u"eu:shop/prod/ --plain C"_s),
                     u"^6 .*pass --weaken.*“C” becomes plain in eu:shop/prod/\\. Anyone who"_s);
        VERIFY_MATCH(site.protect(u"eu:shop/prod/ --plain C --weaken"_s), u"^0 .*1 plain key"_s);
        VERIFY_MATCH(site.admin(update + u"--plain B --plain A"_s),
                     u"^6 .*“A” and “B” become plain in .*future secrets.*--yes"_s);
        VERIFY_MATCH(site.admin(update + u"--plain B --plain A --yes"_s), u"^0 .*become plain"_s);
        QCOMPARE(keys(), u"A B C"_s);
        VERIFY_MATCH(site.admin(u"workflow show eu:shop/prod"_s), u"plain\\W+A\\W+B\\W+C"_s);

        VERIFY_MATCH(site.admin(update + u"--remove-plain c"_s), u"^2 .*not a plain key"_s);
        VERIFY_MATCH(site.admin(update + u"--plain none --plain D"_s), u"^2 .*combined"_s);
        const QByteArray withList = site.exported();
        VERIFY_MATCH(site.admin(update + u"--remove-plain B"_s), u"^0 "_s);
        QCOMPARE(keys(), u"A C"_s);
        VERIFY_MATCH(site.admin(update + u"--plain none"_s), u"^0 "_s);
        QCOMPARE(keys(), QString());

        // This is also what a file from an earlier release looks like.
        const QByteArray withoutList = site.exported();
        QVERIFY(!withoutList.contains("plain_keys"));
        VERIFY_MATCH(site.apply(withList, u"--fail-if-weaker"_s), u"^8 .*become plain"_s);
        QCOMPARE(keys(), QString());
        VERIFY_MATCH(site.apply(withList, u"--weaken"_s), u"^0 "_s);
        QCOMPARE(keys(), u"A B C"_s);
        VERIFY_MATCH(site.apply(withoutList, u"--fail-if-weaker"_s), u"^0 "_s);
        QCOMPARE(keys(), QString());

        const QByteArray unsorted = "workflows: [{name: unused, plain_keys: [B, A]}]";
        VERIFY_MATCH(site.apply(unsorted), u"^0 .*“unused” have no effect yet"_s);
        VERIFY_MATCH(site.apply(unsorted), u"^0 .*nothing to do"_s);
        VERIFY_MATCH(site.admin(u"workflow create idle --plain A"_s), u"^0 .*no effect yet"_s);
    }

    void folderProtectionSurvivesExportAndApply()
    {
        TwoStores site;
        VERIFY_MATCH(site.protect(u"eu:shop/prod/ --production"_s), u"^0 "_s);
        const QByteArray rules = site.exported(u"--grants"_s);
        VERIFY_MATCH(site.unprotect(u"eu:shop/prod/ --environment"_s), u"^0 .*Delete the role"_s);
        VERIFY_MATCH(site.apply(rules), u"^0 "_s);

        VERIFY_MATCH(site.protect(u"eu:shop/prod/"_s), u"^0 .*Nothing to do"_s);
        VERIFY_MATCH(site.unprotect(u"eu:shop/prod/ --dry-run"_s),
                     u"^0 .*Delete the workflow.*pass --environment"_s);
        VERIFY_MATCH(site.admin(u"protect eu:shop/prod/ --approver-group leads --anyway"_s),
                     u"^6 .*approver@.* from a file"_s);
        VERIFY_MATCH(site.admin(u"store rename vault eu west --yes"_s), u"^0 "_s);
        VERIFY_MATCH(site.protect(u"us:shop/prod/"_s), u"^0 .*Add the folder"_s);
        VERIFY_MATCH(site.protect(u"west:shop/prod/ --approver-group leads --approvals 2"_s),
                     u"^0 .*Edit the workflow"_s);
        QVERIFY(!site.exported(u"--grants"_s).contains("cluster_name: eu"));

        const QString removed = site.unprotect(u"west:shop/prod/"_s);
        VERIFY_MATCH(removed, u"^0 .*Delete the workflow.*Revoke the role from the group.*A grant "
                              u"to approver@\\S+ is kept"_s);
        QVERIFY2(!removed.contains(u"--environment"), qUtf8Printable(removed));
    }

    void storeRenameInConfigFileDoesNotCountAsManualEdit()
    {
        TwoStores site;
        const QString preview = u"west:shop/prod/ --environment --dry-run"_s;
        VERIFY_MATCH(site.protect(u"eu:shop/prod/"_s), u"^0 "_s);
        QByteArray rules = site.exported();
        const auto replace = [&](const char *before, const char *after) {
            return site.apply(rules.replace(before, after), u"--weaken"_s);
        };
        VERIFY_MATCH(site.admin(u"store rename vault eu west --yes"_s), u"^0 "_s);
        VERIFY_MATCH(replace("cluster_name: eu", "cluster_name: west"), u"^0 .*~ policy"_s);
        VERIFY_MATCH(site.unprotect(preview), u"^0 .*Delete the role.*Delete the environment"_s);
        VERIFY_MATCH(site.protect(u"west:shop/prod/"_s), u"^0 "_s);

        // Renaming the objects too creates a second set.
        VERIFY_MATCH(replace("eu:shop", "west:shop"), u"^0 "_s);
        VERIFY_MATCH(
            site.unprotect(u"west:shop/prod/"_s),
            u"^0 .*Delete the policy “eu:shop/prod”.*also protected by “west:shop/prod”"_s);
        VERIFY_MATCH(site.protect(u"west:shop/prod/"_s), u"^0 .*Grant the role"_s);

        // Switching to another store is an edit, and a later rename doesn't undo that.
        VERIFY_MATCH(replace("cluster_name: west", "cluster_name: us"), u"^0 "_s);
        VERIFY_MATCH(site.admin(u"store rename vault us east --yes"_s), u"^0 "_s);
        VERIFY_MATCH(replace("cluster_name: us", "cluster_name: east"), u"^0 "_s);
        VERIFY_MATCH(site.unprotect(u"east:shop/prod/"_s), u"^6 .*policy .* changed manually"_s);
        VERIFY_MATCH(site.admin(u"policy delete west:shop/prod --yes"_s), u"^0 "_s);
        VERIFY_MATCH(site.unprotect(u"east:shop/prod/ --environment"_s),
                     u"^6 .*environment .* manually"_s);
    }

    void commandsUpdateProtectedFoldersButFilesDoNot()
    {
        TwoStores site;
        VERIFY_MATCH(site.protect(u"eu:shop/"_s), u"^0 "_s);
        VERIFY_MATCH(site.admin(u"workflow update standard --justification-pattern OPS"_s),
                     u"^0 "_s);
        QByteArray rules = site.exported();
        QCOMPARE(rules.count("justification_pattern: OPS"), 2);

        rules.replace("name: standard\n", "name: standard\n    fresh_login_seconds: 900\n");
        VERIFY_MATCH(site.apply(rules), u"^0 .*~ workflow standard"_s);
        QCOMPARE(site.exported().count("fresh_login_seconds"), 1);
        VERIFY_MATCH(site.admin(u"policy lint"_s),
                     u"“eu:shop” overrides the workflow “standard”, but accepts an older login"_s);
    }

    void leavingProductionNeedsWeakenFlag()
    {
        TwoStores site;
        VERIFY_MATCH(site.protect(u"eu:shop/prod/ --production"_s), u"^0 "_s);
        const QByteArray rules = site.exported().replace("type: prod", "type: staging");
        VERIFY_MATCH(site.apply(rules), u"^8 .*no longer counts as production.*pass --weaken"_s);
        QVERIFY(site.exported().contains("type: prod"));
        VERIFY_MATCH(site.apply(rules, u"--weaken"_s), u"^0 "_s);
    }

    void overridingProductionPolicyNeedsWeakenFlag()
    {
        SbctlFixture fixture;
        fixture.programs.startAgent();
        fixture.login(u"admin"_s);
        const auto run = [&](const QString &line) { return fixture.runLine(u"admin"_s, line); };
        QTRY_COMPARE(run(u"store list -o json"_s).json().toArray().size(), 1);
        QCOMPARE(run(u"workflow create three --min-approvers 3"_s).exitCode, 0);
        QCOMPARE(run(u"policy create production --workflow three --match environment_type=prod"_s)
                     .exitCode,
                 0);

        const QString protect =
            u"protect crm/prod/ --approver approver@secret-broker.dev --production --anyway"_s;
        VERIFY_MATCH(run(protect + u" --yes"_s).ending(),
                     u"(?s)^6 .*overrides “production”.*pass --weaken"_s);

        test::Terminal terminal(test::programPath(u"sbctl"_s),
                                QString(protect + u" --weaken"_s).split(u' '),
                                fixture.environmentOf(u"admin"_s));
        QVERIFY2(terminal.hasNext("overrides “production”") && terminal.hasNext("[y/N]"),
                 terminal.shown());
        terminal.type("\n");
        QCOMPARE(terminal.exitCode(), 1);
        QVERIFY(!run(u"export"_s).out.contains("crm"));
    }
};

QTEST_GUILESS_MAIN(TestSbctlProtect)
#include "tst_sbctl_protect.moc"
