// `sbctl coverage`, and what commands say about the paths and the effect of a rule.
#include "tests/cli/sbctl_fixture.h"
#include "tests/cli/text_checks.h"
#include "tests/support/json_text.h"
#include "tests/support/path_mistakes.h"
#include "tests/support/programs/terminal.h"
#include "tests/support/services/postgres_fixture.h"

#include <memory>

#include <QFile>
#include <QJsonArray>
#include <QJsonObject>
#include <QProcess>
#include <QTest>

using namespace Qt::StringLiterals;
using namespace sb;
using test::SbctlRun;

namespace {

const QByteArray weakerCrm =
    "4 secrets get WEAKER: eu:crm/prod/ needs 1 approver instead of 2 approvers";
const QByteArray mistypedFile =
    "policies: [{name: production, workflow: two, selector: {secret_ref_prefix: crm/prd/}}]";

} // namespace

class TestSbctlCoverage : public QObject
{
    Q_OBJECT

private Q_SLOTS:

    void initTestCase()
    {
        m_fixture = std::make_unique<test::SbctlFixture>();
        for (const QString &role : {u"admin"_s, u"developer"_s})
            m_fixture->login(role);
        sql(test::secretsForMistakes);
        for (const QString &line : {u"workflow create two --min-approvers 2"_s,
                                    u"project create crm"_s, u"environment create crm live"_s})
            QCOMPARE(admin(line).exitCode, 0);
    }

    void cleanup()
    {
        sql("DELETE FROM policy_rules WHERE NOT is_system; DELETE FROM environment_targets;"
            "DELETE FROM user_roles WHERE scope <> '{}'");
    }

    void cleanupTestCase() { m_fixture.reset(); }

    void coverageListsFoldersAndFlagsUnprotectedProduction();
    void commonPathMistakesAreReportedWithAdvice_data();
    void commonPathMistakesAreReportedWithAdvice();
    void terminalPromptsBeforeWeakeningRule();
    void setTargetsShowsCoveredSecretsInTerminal();
    void nonInteractiveWeakeningNeedsYes();
    void oneWarningListsEveryWayRuleIsWeakened();
    void diffAndApplyReportNetWeakeningOfWholeFile();
    void applyAtTerminalAcceptsOnlyWeakeningThatWasShown();

private:
    SbctlRun admin(const QString &line, const QByteArray &input = {})
    {
        return m_fixture->runLine(u"admin"_s, line, input);
    }

    void sql(const QByteArray &text) { test::runSql(m_fixture->programs.databaseUrl(), text); }

    std::unique_ptr<test::Terminal> atTerminal(const QString &line)
    {
        return std::make_unique<test::Terminal>(test::programPath(u"sbctl"_s),
                                                QProcess::splitCommand(line),
                                                m_fixture->environmentOf(u"admin"_s));
    }

    SbctlRun protectCrm()
    {
        return admin(
            u"policy create production --workflow two --match secret_ref_prefix=crm/prod/"_s);
    }

    bool isCrmProtected() { return admin(u"coverage"_s).out.contains("2 approvers"); }

    std::unique_ptr<test::SbctlFixture> m_fixture;
};

void TestSbctlCoverage::coverageListsFoldersAndFlagsUnprotectedProduction()
{
    const SbctlRun table = admin(u"coverage"_s);
    VERIFY_MATCH(QString::fromUtf8(table.out),
                 u"^FOLDER +SECRETS +ENVIRONMENT +CHANGE +READ +NOTE\neu:crm/prod/ +4 +none +1 "
                 u"approver +1 approver +This appears to be production.\n$"_s);
    VERIFY_MATCH(table.ending(), u"(?s)^0 .*Not listed: the vault store “us”"_s);
    VERIFY_MATCH(m_fixture->shownBy(u"admin"_s, u"coverage"_s), u"eu:crm/prod/ +4 +none"_s);
    const auto narrow = atTerminal(u"coverage"_s);
    QCOMPARE(narrow->exitCode(), 0);
    QCOMPARE(narrow->lines().mid(0, 3), (QStringList{u"eu:crm/prod/  4 secrets, no environment"_s,
                                                     u"  change and read: 1 approver"_s,
                                                     u"  This appears to be production."_s}));
    QVERIFY(admin(u"coverage -o csv"_s).out.contains("\r\neu:crm/prod/,4,,1 approver,1,standard,"));
    QCOMPARE(admin(u"coverage -o json"_s).json()[u"rows"][0][u"secrets"].toInt(), 4);

    const SbctlRun worried = admin(u"doctor"_s);
    VERIFY_MATCH(QString::fromUtf8(worried.out),
                 u"warn +rules: +eu:crm/prod/ looks like production"_s);
    QCOMPARE(worried.exitCode, 0);
    QCOMPARE(protectCrm().exitCode, 0);
    VERIFY_MATCH(QString::fromUtf8(admin(u"doctor"_s).out),
                 u"warn +rules: +eu:crm/prod/ looks like production, but isn't in a production"_s);
}

void TestSbctlCoverage::commonPathMistakesAreReportedWithAdvice_data()
{
    QTest::addColumn<int>("at");
    int at = 0;
    for (const test::PathMistake &mistake : test::pathMistakes())
        QTest::newRow(mistake.name) << at++;
    QCOMPARE(at, 10);
}

void TestSbctlCoverage::commonPathMistakesAreReportedWithAdvice()
{
    QFETCH(const int, at);
    const test::PathMistake mistake = test::pathMistakes().at(static_cast<std::size_t>(at));
    const QByteArray advice = mistake.advice.toUtf8();
    QJsonObject place{{u"provider_type"_s, u"vault"_s}, {u"secret_ref_prefix"_s, mistake.path}};
    if (!mistake.store.isEmpty())
        place.insert(u"cluster_name"_s, mistake.store);
    QStringList pairs;
    for (const QString &key : place.keys())
        pairs.append(key + u'=' + place.value(key).toString());
    const auto withEach = [&](const QString &option) {
        return u" %1 \"%2\""_s.arg(option, pairs.join(u"\" %1 \""_s.arg(option)));
    };

    const QJsonObject policy{
        {u"name"_s, u"production"_s}, {u"workflow"_s, u"two"_s}, {u"selector"_s, place}};
    const SbctlRun diff =
        admin(u"diff -f -"_s, test::jsonText({{u"policies"_s, QJsonArray{policy}}}));
    QVERIFY2(diff.error.count(advice) == 1, diff.error.constData());
    VERIFY_MATCH(diff.ending(),
                 u"(?s)^1 .*Warning: standard input:1: policy “production”: Covers nothing"_s);

    const SbctlRun saved =
        admin(u"policy create production --workflow two --yes"_s + withEach(u"--match"_s));
    QVERIFY2(saved.exitCode == 0 && saved.error.count(advice) == 1, saved.error.constData());
    const SbctlRun lint = admin(u"policy lint -o json"_s);
    QVERIFY2((mistake.isDead ? lint.out : lint.error).contains(advice),
             (lint.out + lint.error).constData());
    QVERIFY(!mistake.isDead || lint.exitCode == 1);
    QVERIFY(admin(u"doctor"_s).out.contains(advice));
    QVERIFY(admin(u"coverage"_s).error.contains(advice));

    const SbctlRun granted = admin(u"grant add me approver --yes"_s + withEach(u"--scope"_s));
    QVERIFY2(granted.exitCode == 0 && granted.error.contains(advice), granted.error.constData());
    const SbctlRun target =
        admin(u"environment set-targets crm/live --target \"%1\" --yes"_s.arg(pairs.join(u',')));
    QCOMPARE(target.exitCode, mistake.isRefusedAsTarget ? 1 : 0);
    QVERIFY2(mistake.isRefusedAsTarget || target.error.contains(advice), target.error.constData());
}

void TestSbctlCoverage::terminalPromptsBeforeWeakeningRule()
{
    for (const QString &line :
         {u"policy update production --match secret_ref_prefix=crm/prd/"_s,
          u"policy delete production"_s, u"workflow update two --min-approvers 1"_s}) {
        cleanup();
        QCOMPARE(protectCrm().exitCode, 0);
        for (const bool isYes : {false, true}) {
            const auto terminal = atTerminal(line);
            QVERIFY2(terminal->hasNext(weakerCrm) && terminal->hasNext("[y/N]"), terminal->shown());
            terminal->type(isYes ? "y\n"_ba : "\n"_ba);
            QCOMPARE(terminal->exitCode(), isYes ? 0 : 1);
            QCOMPARE(QByteArray(terminal->shown()).count(weakerCrm), 1);
            QCOMPARE(isCrmProtected(), !isYes);
        }
    }
    QCOMPARE(admin(u"workflow update two --min-approvers 2"_s).exitCode, 0);
    const auto unprompted = atTerminal(u"policy delete production --yes"_s);
    QCOMPARE(unprompted->exitCode(), 0);
    QVERIFY2(unprompted->has("Warning: " + weakerCrm), unprompted->shown());
}

void TestSbctlCoverage::setTargetsShowsCoveredSecretsInTerminal()
{
    const QString line =
        u"environment set-targets crm/live --target provider_type=vault,secret_ref_prefix="_s;
    const auto mistyped = atTerminal(line + u"secret/crm/prod/"_s);
    QVERIFY2(mistyped->hasNext("is the mount") && mistyped->hasNext("[y/N]"), mistyped->shown());
    mistyped->type("n\n");
    QCOMPARE(mistyped->exitCode(), 1);
    QVERIFY(!admin(u"environment list"_s).out.contains("secret/crm"));

    VERIFY_MATCH(m_fixture->shownBy(u"admin"_s, line + u"crm/test/"_s),
                 u"Does not cover any known secrets yet"_s);
    VERIFY_MATCH(m_fixture->shownBy(u"admin"_s, line + u"crm/prod/"_s),
                 u"(?s)Covers 4 secrets: .*eu:crm/prod/api, .* and 1 more.*Updated the targets"_s);
}

void TestSbctlCoverage::nonInteractiveWeakeningNeedsYes()
{
    const SbctlRun stricter = protectCrm();
    QVERIFY2(!stricter.error.contains("crm/prod/"), stricter.error.constData());
    const SbctlRun refused = admin(u"policy delete production"_s);
    QVERIFY2(refused.exitCode == 6 && refused.error.contains(weakerCrm), refused.error.constData());
    QVERIFY(isCrmProtected());
    const SbctlRun deleted = admin(u"policy delete production --yes"_s);
    QCOMPARE(deleted.out, "deleted\n"_ba);
    QVERIFY2(deleted.exitCode == 0 && deleted.error.contains("Warning: " + weakerCrm),
             deleted.error.constData());
}

void TestSbctlCoverage::oneWarningListsEveryWayRuleIsWeakened()
{
    QCOMPARE(protectCrm().exitCode, 0);
    const QString wide = u"wide --min-approvers 2 --emergency-role admin --max-access 8h"_s;
    QCOMPARE(admin(u"workflow create "_s + wide).exitCode, 0);
    VERIFY_MATCH(admin(u"policy update production --workflow wide"_s).ending(),
                 u"eu:crm/prod/ lets “admin” approve in an emergency, and allows longer access for "
                 u"reads\\."_s);
}

void TestSbctlCoverage::diffAndApplyReportNetWeakeningOfWholeFile()
{
    QCOMPARE(protectCrm().exitCode, 0);
    const SbctlRun diff = admin(u"diff -f -"_s, mistypedFile);
    QVERIFY2(diff.exitCode == 1 && diff.error.contains(weakerCrm), diff.error.constData());
    QCOMPARE(
        admin(u"diff -f - -o json"_s, mistypedFile).json()[u"effect"][u"weaker_secrets"].toInt(),
        4);
    QCOMPARE(admin(u"diff -f - --fail-if-weaker"_s, mistypedFile).exitCode, 8);
    for (const QString &options : {u"--yes"_s, u"--dry-run"_s, u"--yes --fail-if-weaker"_s,
                                   u"--yes --weaken --fail-if-weaker"_s})
        QCOMPARE(admin(u"apply -f - "_s + options, mistypedFile).exitCode, 8);
    QCOMPARE(admin(u"apply -f - --dry-run --weaken"_s, mistypedFile).exitCode, 0);
    QVERIFY(isCrmProtected());
    // Without the right to try the change, nobody knows.
    VERIFY_MATCH(
        m_fixture->runLine(u"developer"_s, u"diff -f - --fail-if-weaker"_s, mistypedFile).ending(),
        u"(?s)^8 .*cannot determine"_s);

    // A second policy takes over what the first one loses.
    const QByteArray moved = mistypedFile.chopped(1) +
                             ", {name: crm, workflow: two, selector: {secret_ref_prefix: crm/}}]";
    const SbctlRun safe = admin(u"diff -f - --fail-if-weaker"_s, moved);
    QVERIFY2(safe.exitCode == 1 && !safe.error.contains("WEAKER"), safe.error.constData());

    const SbctlRun applied = admin(u"apply -f - --yes --weaken"_s, mistypedFile);
    QVERIFY2(applied.exitCode == 0 && applied.error.count("Warning: " + weakerCrm) == 1,
             applied.error.constData());
    QVERIFY(!isCrmProtected());
    QCOMPARE(admin(u"diff -f - --fail-if-weaker"_s, mistypedFile).exitCode, 0);
}

void TestSbctlCoverage::applyAtTerminalAcceptsOnlyWeakeningThatWasShown()
{
    QCOMPARE(protectCrm().exitCode, 0);
    QCOMPARE(admin(u"policy create spare --workflow two --match secret_ref_prefix=crm/"_s).exitCode,
             0);
    QFile file(m_fixture->runtimeDirectory(u"files"_s) + u"/broker.yaml"_s);
    QVERIFY(file.open(QIODevice::WriteOnly) && file.write(mistypedFile) > 0 && file.flush());
    const auto terminal = atTerminal(u"apply -f \"%1\""_s.arg(file.fileName()));
    QVERIFY2(terminal->hasNext("[y/N]"), terminal->shown());
    QVERIFY2(!QByteArray(terminal->shown()).contains("WEAKER"), terminal->shown());
    sql("DELETE FROM policy_rules WHERE name = 'spare'");
    terminal->type("y\n");
    QCOMPARE(terminal->exitCode(), 8);
    QVERIFY(isCrmProtected());

    const auto again = atTerminal(u"apply -f \"%1\""_s.arg(file.fileName()));
    QVERIFY2(again->hasNext(weakerCrm) && again->hasNext("[y/N]"), again->shown());
    again->type("y\n");
    QCOMPARE(again->exitCode(), 0);
    QVERIFY(!isCrmProtected());
}

QTEST_GUILESS_MAIN(TestSbctlCoverage)
#include "tst_sbctl_coverage.moc"
