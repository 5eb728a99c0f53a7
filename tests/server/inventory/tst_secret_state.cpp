// What reports change in the server's knowledge of a secret. Times are days from today.
#include "server/inventory/secret_state.h"

#include <vector>

#include <QTest>

using namespace Qt::StringLiterals;
using namespace sb;
using domain::DonePatch;
using domain::KnownState;
using domain::SecretReport;
using domain::SecretState;

namespace {

constexpr std::int64_t secondsOfADay = 24 * 3600;
constexpr core::Timestamp today = core::Timestamp::fromSeconds(2'000'000'000);

core::Timestamp onDay(int day)
{
    return today.plusSeconds(day * secondsOfADay);
}

QString dayText(core::Timestamp time)
{
    return QString::number((time.seconds() - today.seconds()) / secondsOfADay);
}

/// A version of which the agent tells only the name.
SecretState named(const char *version)
{
    return {.version = QString::fromLatin1(version)};
}

SecretState created(const char *version, int day)
{
    return {.version = QString::fromLatin1(version), .versionCreatedAt = onDay(day)};
}

SecretState touched(const char *version, int day)
{
    return {.version = QString::fromLatin1(version), .updatedAt = onDay(day)};
}

SecretState withKeys(SecretState state)
{
    state.keys = QStringList{u"K"_s};
    return state;
}

SecretState nothing()
{
    return {.exists = false};
}

struct ReportStep
{
    /// When the report arrives.
    int day = 0;
    SecretReport report = {};
    /// For an undo: the index of the undone step.
    std::optional<std::size_t> undoes = {};
    bool isDuringAWrite = false;
    /// Somebody has set this date before the report.
    std::optional<domain::OwnDueDate> setByHand = {};
};

using ReportSteps = std::vector<ReportStep>;

ReportStep listed(int day, const SecretState &seen)
{
    return {.day = day, .report = {.seen = seen, .startedAt = onDay(day)}};
}

ReportStep reportStep(SecretReport::Kind kind, int day, const SecretState &seen)
{
    return {.day = day, .report = {.kind = kind, .seen = seen, .startedAt = onDay(day)}};
}

ReportStep wasRead(int day, const SecretState &seen)
{
    return reportStep(SecretReport::Kind::Read, day, seen);
}

ReportStep written(int day, const SecretState &after, const DonePatch &patch)
{
    return {.day = day,
            .report = {.kind = SecretReport::Kind::Write, .seen = after, .patch = patch}};
}

ReportStep changed(int day, const SecretState &before, const SecretState &after,
                   std::optional<int> due = {})
{
    return written(day, after,
                   {.before = before, .dueAt = due ? std::optional(onDay(*due)) : std::nullopt});
}

ReportStep removed(int day, const SecretState &before, const SecretState &after)
{
    return written(day, after, {.kind = DonePatch::Kind::Removal, .before = before});
}

ReportStep undone(int day, std::optional<std::size_t> step, const SecretState &before,
                  const SecretState &after)
{
    ReportStep undo = written(day, after, {.kind = DonePatch::Kind::Undo, .before = before});
    undo.undoes = step;
    return undo;
}

ReportStep begun(int day, ReportStep step, int lagDays = 0)
{
    step.report.startedAt = onDay(day);
    step.report.lagSeconds = lagDays * secondsOfADay;
    return step;
}

ReportStep duringAWrite(ReportStep step)
{
    step.isDuringAWrite = true;
    return step;
}

ReportStep afterSetting(const domain::OwnDueDate &date, ReportStep step)
{
    step.setByHand = date;
    return step;
}

/// Returns such as `changed: 2 since -5 or earlier, due 30, keys`.
QString effectText(const domain::ReportEffect &effect)
{
    const KnownState &state = effect.state;
    const auto &age = state.dates.age;
    const auto &own = state.dates.own;
    QString text = effect.difference ? QString(effect.difference->kind + u": "_s) : QString();
    text += state.version.name.isEmpty() ? u"?"_s : state.version.name;
    if (age.changedAt)
        text +=
            u" since "_s + dayText(*age.changedAt) + (age.isExact ? QString() : u" or earlier"_s);
    if (own.at)
        text += u", due "_s + dayText(*own.at);
    if (own.isNever)
        text += u", never due"_s;
    if (state.keys)
        text += u", keys"_s;
    return text;
}

/// `last` is the effect of the last step.
void addCase(const char *name, const ReportSteps &steps, const char *last)
{
    QTest::newRow(name) << steps << QString::fromLatin1(last);
}

void addVersionCases()
{
    const ReportStep old = listed(-9, created("1", -400));
    addCase("first listing", {old}, "appeared: 1 since -400");
    addCase("first read", {wasRead(0, created("1", -400))}, "appeared: 1 since -400");
    addCase("first sight without a time", {wasRead(0, named("1"))}, "appeared: 1");
    addCase("a time in the future", {listed(0, created("1", 5))}, "appeared: 1 since 0");
    addCase("the same again", {old, listed(0, created("1", -400))}, "1 since -400");
    addCase("a new version", {old, listed(0, created("2", -3))}, "changed: 2 since -3");
    addCase("an earlier version", {old, listed(0, created("0", -500))}, "changed: 0 since -500");
    addCase("created again",
            {wasRead(-9, withKeys(created("1", -400))), listed(0, created("1", -3))},
            "changed: 1 since -3");
    addCase("gone", {old, listed(0, nothing())}, "gone: 1 since -400");
    addCase("back again", {old, listed(-5, nothing()), listed(0, created("1", -400))},
            "appeared: 1 since -400");
    addCase("lost during a patch",
            {old, duringAWrite(reportStep(SecretReport::Kind::Loss, 0, nothing()))},
            "gone: 1 since -400");
    addCase("two versions of one second", {old, listed(0, created("", -3))}, "changed: ? since -3");
    addCase("one version after two of one second",
            {listed(-9, created("", -400)), listed(0, created("a", -3))}, "changed: a since -3");
    addCase("the name of one of two versions",
            {listed(-9, created("", -400)), wasRead(0, created("a", -400))}, "a since -400");
    addCase("an older agent", {old, listed(0, touched("1", -1))}, "1 since -400");
    addCase("a new version by an older agent", {old, listed(0, touched("2", -3))},
            "changed: 2 since -3 or earlier");
    addCase("a new version without a time", {old, wasRead(0, named("2"))},
            "changed: 2 since 0 or earlier");
}

void addLowerBoundCases()
{
    const ReportStep tagged = listed(-9, touched("1", -10));
    addCase("a tag before the first listing", {tagged}, "appeared: 1 since -10 or earlier");
    addCase("a later tag", {tagged, listed(0, touched("1", -1))}, "1 since -10 or earlier");
    addCase("a tag after the first read", {wasRead(-9, named("1")), listed(0, touched("1", -1))},
            "1 since -9 or earlier");
    addCase("the time becomes known", {tagged, listed(0, created("1", -400))}, "1 since -400");
    addCase("a listing dates what a read has found",
            {tagged, wasRead(-1, named("2")), listed(0, touched("2", -5))},
            "2 since -5 or earlier");
    addCase("a folder that was away", {tagged, listed(-5, nothing()), listed(0, touched("1", -10))},
            "appeared: 1 since -10 or earlier");
    addCase("no versions, and a later time",
            {listed(-9, touched("", -400)), listed(0, touched("", -3))}, "? since -3 or earlier");
    addCase("the time of a removal is not that of the value",
            {removed(-5, named("1"), named("2")), listed(0, created("2", -5))},
            "2 since -5 or earlier");
}

void addLateCases()
{
    const ReportStep known = listed(-5, created("2", -6));
    addCase("begun before the last report", {known, begun(-7, listed(0, created("1", -400)))},
            "outdated");
    addCase("absent before the last report", {known, begun(-7, wasRead(0, nothing()))}, "outdated");
    addCase("the known version is never late", {known, begun(-7, wasRead(0, withKeys(named("2"))))},
            "2 since -6, keys");
    addCase("during a write", {known, duringAWrite(listed(0, created("3", 0)))}, "outdated");
    addCase("a listing that may lag", {known, begun(0, listed(0, touched("1", -400)), 6)},
            "outdated");
    addCase("a lagging listing with a later time",
            {known, begun(0, listed(0, touched("3", -1)), 6)}, "changed: 3 since -1 or earlier");
    const ReportStep keys = wasRead(-5, withKeys(named("2")));
    addCase("a listing keeps the keys", {keys, listed(0, created("2", -6))}, "2 since -6, keys");
    addCase("a confirmation keeps the keys",
            {keys, reportStep(SecretReport::Kind::Confirmation, 0, named("2"))}, "2, keys");
    addCase("a confirmation of another version",
            {keys, reportStep(SecretReport::Kind::Confirmation, 0, named("1"))}, "outdated");
    addCase("a read without keys drops them", {keys, wasRead(0, named("2"))}, "2");
}

void addWriteCases()
{
    const SecretState first = created("1", -400);
    const ReportStep old = listed(-9, first);
    addCase("a change", {old, changed(0, first, named("2"))}, "2 since 0");
    addCase("a change of nothing", {old, changed(0, first, first)}, "1 since -400");
    addCase("a change without any version", {old, written(0, {}, {})}, "? since 0");
    addCase("a change after one outside", {old, changed(0, created("1", -3), named("2"))},
            "changed: 2 since 0");
    addCase("a change of a deleted secret",
            {old, listed(-5, nothing()),
             written(0, named("2"), {.before = named("1"), .mayHaveBeenDeleted = true})},
            "2 since 0");
    addCase("a removal", {old, removed(-5, first, created("2", -5)), listed(0, created("2", -5))},
            "2 since -400");
    addCase("a removal after a change outside", {old, removed(0, created("2", -3), named("3"))},
            "changed: 3 since -3");
    addCase("a future date stays",
            {changed(-5, first, named("2"), 30), changed(0, named("2"), named("3"))},
            "3 since 0, due 30");
    addCase("a past date goes",
            {changed(-5, first, named("2"), -1), changed(0, named("2"), named("3"))}, "3 since 0");
    addCase("a removal keeps a past date",
            {changed(-5, first, named("2"), -1), removed(0, named("2"), named("3"))},
            "3 since -5, due -1");
    addCase("a date ends never",
            {old, afterSetting({.isNever = true}, changed(0, first, named("2"), 30))},
            "2 since 0, due 30");
}

void addUndoCases()
{
    const SecretState first = created("1", -400);
    const SecretState second = named("2");
    const SecretState third = named("3");
    const SecretState fourth = named("4");
    const ReportStep renewal = afterSetting({.at = onDay(5)}, changed(-5, first, second, 365));
    const ReportStep undo = undone(-1, 0, second, third);
    addCase("an undo", {renewal, undo}, "3 since -400, due 5");
    addCase("a listing after an undo", {renewal, undo, listed(0, created("3", -1))},
            "3 since -400, due 5");
    addCase("an undo of an undo", {renewal, undo, undone(0, 1, third, fourth)},
            "4 since -5, due 365");
    addCase("an undo restores never", {afterSetting({.isNever = true}, renewal), undo},
            "3 since -400, never due");
    addCase("an undo restores a lower bound",
            {listed(-9, touched("1", -10)), changed(-5, named("1"), second),
             undone(0, 1, second, third)},
            "3 since -10 or earlier");
    addCase("an undo after a removal",
            {renewal, removed(-3, second, third), undone(0, 0, third, fourth)},
            "4 since -400, due 5");
    addCase("an undo after a later change",
            {renewal, changed(-3, second, third), undone(0, 0, third, fourth)},
            "4 since -3 or earlier, due 5");
    addCase("an undo after a change outside", {renewal, undone(0, 0, created("3", -3), fourth)},
            "changed: 4 since -3 or earlier, due 5");
    addCase("two undos, the later change first",
            {renewal, changed(-3, second, third), undone(-2, 1, third, fourth),
             undone(0, 0, fourth, named("5"))},
            "5 since -400, due 5");
    addCase("two undos, the earlier change first",
            {renewal, changed(-3, second, third), undone(-2, 0, third, fourth),
             undone(0, 1, fourth, named("5"))},
            "5 since -3 or earlier, due 5");
    addCase("a later date by hand", {renewal, afterSetting({.at = onDay(100)}, undo)},
            "3 since -400, due 5");
    addCase("an earlier date by hand", {renewal, afterSetting({.at = onDay(2)}, undo)},
            "3 since -400, due 2");
    addCase("an undo of a change before the upgrade",
            {renewal, undone(0, std::nullopt, second, third)}, "3 since -5 or earlier, due 365");
}

} // namespace

class TestSecretState : public QObject
{
    Q_OBJECT

private Q_SLOTS:

    void discoveryScopeGetsTrailingSlashOnlyIfStoreHasFolders()
    {
        const auto prefixOf = [](const QString &type, const QString &scope) {
            api::JobPayload payload;
            payload.providerType = type;
            payload.scope = scope;
            return domain::placesOfDiscovery(payload, std::nullopt).at(0).prefix;
        };
        QCOMPARE(prefixOf(u"aws-params"_s, u"/shop/prod"_s), u"/shop/prod/"_s);
        QCOMPARE(prefixOf(u"gcp-sm"_s, u"shop"_s), u"shop"_s);
    }

    void reportsUpdateKnownVersionAndAge_data()
    {
        QTest::addColumn<ReportSteps>("steps");
        QTest::addColumn<QString>("last");
        addVersionCases();
        addLowerBoundCases();
        addLateCases();
        addWriteCases();
        addUndoCases();
    }

    void reportsUpdateKnownVersionAndAge()
    {
        QFETCH(ReportSteps, steps);
        KnownState state;
        std::vector<domain::ReplacedDates> replaced;
        QString text;
        for (ReportStep &step : steps) {
            state.isBeingWritten = step.isDuringAWrite;
            state.dates.own = step.setByHand.value_or(state.dates.own);
            if (step.undoes)
                step.report.patch.undone = replaced.at(*step.undoes);
            const auto effect = domain::afterReport(state, step.report, onDay(step.day));
            text = effect ? effectText(*effect) : u"outdated"_s;
            if (!effect)
                break;
            // The server skips listed secrets that haven't changed.
            if (step.report.kind == SecretReport::Kind::Listing && step.report.seen.exists)
                QCOMPARE(domain::hasChangedInListing(state, step.report.seen),
                         effect->difference || effect->state.version != state.version ||
                             effect->state.dates != state.dates);
            replaced.push_back(effect->replaced);
            state = effect->state;
            state.knownUntil = onDay(step.day);
        }
        QTEST(text, "last");
    }

    void versionTimestampToleranceDependsOnStoreType()
    {
        const auto isChange = [](const QString &type, std::int64_t laterMicros) {
            const KnownState known{.status = api::SecretState::Present,
                                   .version = {.name = u"1"_s, .createdAt = onDay(-9)},
                                   .providerType = type};
            SecretState seen = named("1");
            seen.versionCreatedAt = core::Timestamp{onDay(-9).micros + laterMicros};
            return domain::afterReport(known, listed(0, seen).report, today)
                .value()
                .difference.has_value();
        };
        QVERIFY(isChange(u"vault"_s, 1));
        QVERIFY(isChange(u"azure-kv"_s, 1'000'000));
        QVERIFY(!isChange(u"gcp-sm"_s, 999'999));
        QVERIFY(!isChange(u"gcp-sm"_s, -999'999));
        QVERIFY(isChange(u"gcp-sm"_s, 2'000'000));
        QVERIFY(!isChange(u"aws-sm"_s, 60'000'000));
    }

    void ageIsResetWhenSecretOfForgottenStoreReappears()
    {
        const KnownState forgotten{.version = {.name = u"1"_s, .hasOlderValue = true},
                                   .dates = {.age = {.changedAt = onDay(-400), .isExact = true}}};
        const auto effect =
            domain::afterReport(forgotten, listed(0, created("1", -3)).report, today);
        QCOMPARE(effectText(effect.value()), u"appeared: 1 since -3"_s);
    }
};

QTEST_GUILESS_MAIN(TestSecretState)
#include "tst_secret_state.moc"
