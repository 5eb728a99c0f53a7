// Who knows a value, and whether it is still in use, from the past of one secret.
#include "server/audit/known_value_rules.h"

#include <random>

#include <QTest>

using namespace Qt::StringLiterals;
using namespace sb;
using domain::PastRequest;
using domain::SecretPast;

namespace {

const QUuid ada = QUuid::createUuidV5(QUuid(), u"ada"_s);
const QUuid bob = QUuid::createUuidV5(QUuid(), u"bob"_s);
const QString keyA = u"A"_s;
const QString keyB = u"B"_s;
const QString whole = u"value"_s;

/// Builds the past of a secret. Each request takes place an hour after the one before, and the
/// agent is one of today. The words after `last` change the latest request.
struct Past
{
    explicit Past(const QString &provider = u"vault"_s) { secret.location.providerType = provider; }

    Past &reveal(const QStringList &keys, const QUuid &by = ada)
    {
        PastRequest &read = add(by);
        for (const QString &key : keys)
            read.reveals.emplace(key, read.endedAt);
        return *this;
    }

    Past &type(const QStringList &keys, const QUuid &by = bob, const QStringList &unchanged = {})
    {
        PastRequest &change = add(by);
        change.isChange = true;
        change.keys = keys;
        change.isWhole = keys == QStringList{whole} && secret.location.providerType != u"vault"_s;
        change.unchangedKeys = unchanged;
        change.versionLeft = QString::number(++version);
        return *this;
    }

    Past &generate(const QString &key, const QUuid &by = bob)
    {
        type({key}, by);
        last().generatedKeys = QStringList{key};
        return *this;
    }

    Past &remove(const QString &key, const QUuid &by = bob)
    {
        type({key}, by);
        last().removedKeys = QStringList{key};
        return *this;
    }

    /// Without a colleague, it asks with a link.
    Past &ask(const QUuid &by, const QUuid &colleague)
    {
        type({keyA}, by);
        last().askedValues = {{.keyName = keyA, .userId = colleague, .enteredAt = last().begunAt}};
        return *this;
    }

    /// Requests count from 0.
    Past &undo(std::size_t number, const QUuid &by = bob)
    {
        const PastRequest undone = secret.requests.at(number);
        type(undone.keys, by);
        last().undoesId = undone.id;
        return *this;
    }

    /// Only the next version tells of it.
    Past &writeByHand()
    {
        ++version;
        return *this;
    }

    Past &noticeOutside()
    {
        secret.outsideChanges.push_back(nextHour());
        return *this;
    }

    Past &discover()
    {
        secret.version = QString::number(version);
        secret.reportedAt = nextHour();
        return *this;
    }

    Past &lastNotCompared()
    {
        last().unchangedKeys.reset();
        return *this;
    }

    Past &lastCreates()
    {
        last().hasFoundNothing = true;
        return *this;
    }

    Past &lastWithoutVersions()
    {
        last().versionFound.clear();
        last().versionLeft.clear();
        return *this;
    }

    Past &lastInDoubt(bool isWritten = false)
    {
        last().effect = PastRequest::Effect::InDoubt;
        last().versionLeft.clear();
        version -= isWritten ? 0 : 1;
        return lastNotCompared();
    }

    Past &lastWaits()
    {
        lastInDoubt().last().effect = PastRequest::Effect::None;
        last().isOpen = true;
        return *this;
    }

    /// It has begun before the request before it, and found this version.
    Past &lastOverlaps(const QString &found)
    {
        last().begunAt = last().begunAt.plusSeconds(-2 * hour);
        last().versionFound = found;
        return *this;
    }

    Past &with(void (*change)(SecretPast &))
    {
        change(secret);
        return *this;
    }

    Past &withKeys(const QStringList &keys)
    {
        secret.keys = keys;
        return *this;
    }

    PastRequest &last() { return secret.requests.back(); }

    static constexpr std::int64_t hour = 3600;
    SecretPast secret;
    int version = 1;

private:
    core::Timestamp nextHour() { return m_now = m_now.plusSeconds(hour); }

    PastRequest &add(const QUuid &by)
    {
        const core::Timestamp at = nextHour();
        secret.requests.push_back({.id = QUuid::createUuid(),
                                   .requesterId = by,
                                   .createdAt = at,
                                   .begunAt = at,
                                   .endedAt = at.plusSeconds(1),
                                   .versionFound = QString::number(version)});
        return last();
    }

    core::Timestamp m_now = core::Timestamp::fromSeconds(1'000'000);
};

/// Returns Ada's rows, such as `A revealed unclear (changed outside), B typed current`.
QString rowsOfAda(const SecretPast &secret)
{
    QStringList rows;
    for (const api::KnownValue &row : domain::knownValuesIn(secret, {ada})) {
        QStringList words{row.allKeys ? u"all"_s : row.key, row.knownBy.text(), row.state.text()};
        if (!row.note.isEmpty())
            words.append(u"(%1)"_s.arg(row.note));
        if (row.openChangeId)
            words.append(u"waits"_s);
        rows.append(words.join(u' '));
    }
    return rows.join(u", "_s);
}

void addRow(const char *name, const Past &past, const char *rows)
{
    QTest::newRow(name) << past.secret << QString::fromLatin1(rows);
}

void addRowsOfKnowing()
{
    addRow("a reveal", Past().reveal({keyA, keyB}), "A revealed current, B revealed current");
    addRow("a reveal of another user", Past().reveal({keyA}, bob), "");
    addRow("a typed value", Past().type({keyA}, ada), "A typed current");
    addRow("a random value", Past().generate(keyA, ada), "");
    addRow("a removal", Past().remove(keyA, ada), "");
    addRow("an undo", Past().type({keyA}).undo(0, ada), "");
    addRow("a change that waits", Past().type({keyA}, ada).lastWaits(), "");
    addRow("entered for a colleague", Past().ask(bob, ada), "A entered current");
    addRow("asked from a colleague", Past().ask(ada, bob), "");
    addRow("asked with a link", Past().ask(ada, {}), "A link current");
    addRow("typed, with an unknown outcome", Past().type({keyA}, ada).lastInDoubt(),
           "A typed unclear (outcome unknown)");
    addRow("revealed after an unknown outcome", Past().type({keyA}).lastInDoubt().reveal({keyA}),
           "A revealed current");
    addRow("the value in use counts, not the latest",
           Past().reveal({keyA}).type({keyA}, ada).undo(1), "A revealed current");
    addRow("of one value, the latest sight counts", Past().type({keyA}, ada).reveal({keyA}),
           "A revealed current");
}

void addRowsOfReplacing()
{
    const auto known = [] { return Past().reveal({keyA}); };
    addRow("replaced by a typed value", known().type({keyA}).discover(), "A revealed replaced");
    addRow("replaced by a random value", known().generate(keyA).lastNotCompared(),
           "A revealed replaced");
    addRow("replaced by the user", known().type({keyA}, ada), "A typed current");
    addRow("removed", known().remove(keyA).lastNotCompared(), "A revealed replaced");
    addRow("another key is replaced", known().type({keyB}).lastNotCompared(), "A revealed current");
    addRow("a pasted file keeps one value",
           Past().reveal({keyA, keyB}).type({keyA, keyB}, bob, {keyA}),
           "A revealed current, B revealed replaced");
    addRow("a right guess is knowledge", Past().type({keyA}).type({keyA}, ada, {keyA}),
           "A typed current");
    addRow("typed, and not compared", known().type({keyA}).lastNotCompared(),
           "A revealed unclear (not compared)");
    addRow("entered, and not compared", known().ask(bob, bob).lastNotCompared(),
           "A revealed unclear (not compared)");
    addRow("a later change ends the doubt", known().type({keyA}).lastNotCompared().type({keyA}),
           "A revealed replaced");
    addRow("an equal value keeps the doubt",
           known().type({keyA}).lastNotCompared().type({keyA}, bob, {keyA}),
           "A revealed unclear (not compared)");
    addRow("no doubt about a value that was replaced before",
           known().generate(keyA).type({keyA}).lastNotCompared(), "A revealed replaced");
    addRow("an unknown outcome replaces nothing", known().generate(keyA).lastInDoubt(),
           "A revealed unclear (outcome unknown)");
    addRow("an undo brings the value back", known().generate(keyA).undo(1), "A revealed current");
    addRow("an undo brings a removed key back", known().remove(keyA).undo(1), "A revealed current");
    addRow("an undo replaces the undone value", Past().type({keyA}, ada).undo(0),
           "A typed replaced");
    addRow("an undo of the undo", Past().type({keyA}, ada).undo(0).undo(1), "A typed current");
    addRow("an undo of a later change", known().generate(keyA).generate(keyA).undo(2),
           "A revealed replaced");
    addRow("an undo with an unknown outcome", known().generate(keyA).undo(1).lastInDoubt(),
           "A revealed unclear (outcome unknown)");
    addRow("an undo to a value that may be equal",
           Past().type({keyA}, ada).lastNotCompared().undo(0), "A typed unclear (not compared)");
    addRow("an undo of an archived change",
           known().generate(keyA).undo(1).with(
               [](SecretPast &secret) { secret.requests.back().undoesId = QUuid::createUuid(); }),
           "A revealed unclear (undo of an archived change)");
}

void addRowsOfCreatingAgain()
{
    const auto known = [] { return Past().reveal({keyA}); };
    const auto without = [&] { return known().type({keyB}).lastCreates(); };
    const char *unclear = "A revealed unclear (not compared)";
    addRow("created again with a typed value", known().type({keyA}).lastCreates(), unclear);
    addRow("created again with a random value", known().generate(keyA).lastCreates(),
           "A revealed replaced");
    addRow("created again without the key", without(), "A revealed replaced");
    addRow("the lost key is typed later", without().type({keyA}), unclear);
    addRow("the lost key is typed twice", without().type({keyA}).type({keyA}),
           "A revealed replaced");
    addRow("the lost key is revealed after all", without().reveal({keyA}), "A revealed current");
    addRow("replaced before the delete", known().generate(keyA).type({keyA}).lastCreates(),
           "A revealed replaced");
    addRow("created by the user", Past().type({keyA}, ada).lastCreates(), "A typed current");
    addRow("the creation is undone", Past().type({keyA}, ada).lastCreates().undo(0),
           "A typed replaced");
}

void addRowsOfChangesOutside()
{
    const auto known = [] { return Past().reveal({keyA}); };
    const char *unclear = "A revealed unclear (changed outside)";
    addRow("a discovery finds another version", known().writeByHand().discover(), unclear);
    addRow("a change finds another version", known().writeByHand().generate(keyB), unclear);
    addRow("noticed, with the same version", known().noticeOutside().discover(), unclear);
    addRow("before the reveal", Past().type({keyA}).writeByHand().noticeOutside().reveal({keyA}),
           "A revealed current");
    addRow("it may have brought the value back", known().generate(keyA).writeByHand().discover(),
           unclear);
    addRow("a change after it", known().writeByHand().generate(keyA).discover(),
           "A revealed replaced");
    addRow("an undo of the change after it", known().writeByHand().generate(keyA).undo(1), unclear);
    addRow("an older report is none", known().discover().generate(keyA), "A revealed replaced");
    addRow("only its age tells of it", known().lastWithoutVersions().with([](SecretPast &secret) {
        secret.changedAt = secret.requests.back().endedAt.plusSeconds(Past::hour);
    }),
           unclear);
    addRow("the store's clock is ahead", known().generate(keyA).with([](SecretPast &secret) {
        secret.changedAt = secret.requests.back().endedAt.plusSeconds(60);
    }),
           "A revealed replaced");
    addRow("an unknown outcome can hide it",
           known().generate(keyA).generate(keyB).lastInDoubt(true).discover(),
           "A revealed unclear (outcome unknown)");
    addRow("an unknown outcome that made no version",
           known().generate(keyA).generate(keyB).lastInDoubt().discover(), "A revealed replaced");
    addRow("a missing secret", known().with([](SecretPast &secret) { secret.isMissing = true; }),
           "A revealed unclear (secret is missing)");
    addRow("no store",
           known().generate(keyA).with([](SecretPast &secret) { secret.hasStore = false; }),
           "A revealed unclear (store unknown)");
}

void addRowsOfOverlaps()
{
    const auto changeAndRead = [] { return Past().generate(keyA).reveal({keyA, keyB}); };
    addRow("a read has found the old version", changeAndRead().lastOverlaps(u"1"_s),
           "A revealed replaced, B revealed current");
    addRow("a read has found the new version", changeAndRead().lastOverlaps(u"2"_s),
           "A revealed current, B revealed current");
    addRow("a read tells no version", changeAndRead().lastOverlaps({}),
           "A revealed unclear (read during a change), B revealed current");
    addRow("a read has found the new version before the change was reported",
           Past().reveal({keyA}).generate(keyA).lastOverlaps(u"1"_s).with(
               [](SecretPast &secret) { secret.requests.front().versionFound = u"2"_s; }),
           "A revealed current");
    addRow("both values are replaced", changeAndRead().lastOverlaps({}).generate(keyA),
           "A revealed replaced, B revealed current");
    addRow("agents without versions",
           Past().reveal({keyA}).lastWithoutVersions().generate(keyA).lastWithoutVersions(),
           "A revealed replaced");
}

void addRowsOfWholeSecrets()
{
    const auto azure = [] { return Past(u"azure-kv"_s); };
    const QStringList both{keyA, keyB};
    addRow("in Vault, value is one key", Past().reveal({whole}).generate(keyA),
           "value revealed current");
    addRow("one of its keys is left", azure().reveal({whole}).generate(keyA).withKeys(both),
           "all revealed current");
    addRow("each of its keys is replaced",
           azure().reveal({whole}).generate(keyA).generate(keyB).withKeys(both),
           "all revealed replaced");
    addRow("its keys are not known", Past(u"gcp-sm"_s).reveal({whole}).generate(keyA),
           "all revealed unclear (some keys are new)");
    addRow("nothing has changed", azure().type({whole}, ada), "all typed current");
    addRow("a new whole value", azure().reveal({whole}).type({whole}), "all revealed replaced");
    addRow("an equal whole value", azure().reveal({keyA}).type({whole}, bob, {whole}),
           "A revealed current");
    addRow("a whole value keeps one key", azure().reveal(both).type({whole}, bob, {keyB}),
           "A revealed replaced, B revealed current");
    addRow("a whole value is not compared", azure().reveal({keyA}).type({whole}).lastNotCompared(),
           "A revealed unclear (not compared)");
    addRow("a removed key may be back",
           azure().reveal({whole}).remove(keyA).undo(1).lastInDoubt().withKeys({}),
           "all revealed unclear (some keys are new)");
    addRow("a whole value in AWS",
           Past(u"aws-sm"_s).type({whole}, ada).generate(keyA).withKeys(both), "all typed current");
}

void addRowsOfOpenChanges()
{
    const auto known = [] { return Past().reveal({keyA, keyB}); };
    addRow("an open change", known().type({keyA}).lastWaits(),
           "A revealed current waits, B revealed current");
    addRow("an open change with the user's value", known().ask(bob, ada).lastWaits(),
           "A revealed current, B revealed current");
    addRow("an open undo", known().type({keyA}, bob, {keyA}).undo(1).lastWaits(),
           "A revealed current, B revealed current");
    addRow("a replaced value needs no change", known().generate(keyA).generate(keyA).lastWaits(),
           "A revealed replaced, B revealed current");
    addRow("an open change of only one key",
           Past(u"azure-kv"_s).reveal({whole}).generate(keyA).lastWaits(), "all revealed current");
}

/// Random requests and changes by hand for the keys A and B, and the values that they really have.
struct TruePast
{
    using Values = std::map<QString, int>;

    void takeStep(std::mt19937 &dice)
    {
        const auto below = [&](std::size_t count) { return dice() % count; };
        const QString key = below(2) == 0 ? keyA : keyB;
        const std::size_t kind = below(8);
        if (kind < 2) {
            past.reveal({key});
            known.insert(now[key]);
        } else if (kind == 2) {
            past.writeByHand();
            now = states.at(below(states.size()));
        } else {
            Values after = now;
            const std::size_t undone = changes.empty() ? 0 : below(changes.size());
            if (kind == 3 && !changes.empty()) {
                past.undo(changes[undone].first);
                after[past.last().keys.front()] = changes[undone].second[past.last().keys.front()];
            } else {
                after[key] = kind == 4 ? now[key] : ++newest;
                past.type({key}, below(2) == 0 ? ada : bob,
                          kind == 4 ? QStringList{key} : QStringList());
                if (past.last().requesterId == ada)
                    known.insert(after[key]);
            }
            endChange(after, below(8));
        }
        states.push_back(now);
    }

    void endChange(const Values &after, std::size_t ending)
    {
        if (ending == 0)
            past.lastNotCompared();
        if (ending == 1 || ending == 2)
            past.lastInDoubt(ending == 1);
        else
            changes.emplace_back(past.secret.requests.size() - 1, now);
        if (ending != 2)
            now = after;
    }

    Past past;
    int newest = 2;
    Values now{{keyA, 1}, {keyB, 2}};
    std::vector<Values> states{now};
    /// The number of each executed change, and the values before it.
    std::vector<std::pair<std::size_t, Values>> changes;
    std::set<int> known;
};

} // namespace

class TestKnownValueRules : public QObject
{
    Q_OBJECT

private Q_SLOTS:

    void knownValuesAreDerivedFromSecretHistory_data()
    {
        QTest::addColumn<SecretPast>("secret");
        QTest::addColumn<QString>("rows");
        addRowsOfKnowing();
        addRowsOfReplacing();
        addRowsOfCreatingAgain();
        addRowsOfChangesOutside();
        addRowsOfOverlaps();
        addRowsOfWholeSecrets();
        addRowsOfOpenChanges();
    }

    void knownValuesAreDerivedFromSecretHistory()
    {
        QFETCH(SecretPast, secret);
        QFETCH(QString, rows);
        QCOMPARE(rowsOfAda(secret), rows);
    }

    void randomHistoriesNeverMislabelValueAsCurrentOrReplaced()
    {
        std::set<QString> states;
        for (unsigned seed = 0; seed < 2000; ++seed) {
            std::mt19937 dice(seed);
            TruePast truth;
            for (int step = 0; step < 10; ++step)
                truth.takeStep(dice);
            std::map<QString, QString> reported{{keyA, u"replaced"_s}, {keyB, u"replaced"_s}};
            for (const api::KnownValue &row :
                 domain::knownValuesIn(truth.past.discover().secret, {ada}))
                states.insert(reported[row.key] = row.state.text());
            for (const auto &[key, state] : reported) {
                const QString wrong =
                    truth.known.contains(truth.now[key]) ? u"replaced"_s : u"current"_s;
                QVERIFY2(state != wrong, qPrintable(u"seed %1: %2"_s.arg(seed).arg(key)));
            }
        }
        QCOMPARE(states.size(), std::size_t(3));
    }

    void keyKnownToTwoUsersIsCountedOnce()
    {
        const SecretPast secret =
            Past().reveal({keyA, keyB}).type({keyA}).lastNotCompared().generate(keyB).secret;
        const auto rows = domain::knownValuesIn(secret, {ada, bob});
        QCOMPARE(rows.size(), std::size_t(3));
        QCOMPARE((std::set{rows[0].id, rows[1].id, rows[2].id}).size(), std::size_t(3));
        api::KnownValueSummary summary;
        domain::addToSummary(summary, rows);
        QCOMPARE(summary.current, 1);
        QCOMPARE(summary.unclear, 0);
    }

    void summaryStatesHowManyKnownValuesAreOrMayBeInUse()
    {
        const auto sentence = [](int current, int unclear) {
            return domain::knownValuesSentence({.current = current, .unclear = unclear}, u"a@b"_s,
                                               false);
        };
        QCOMPARE(sentence(0, 0), u"a@b knows no values that are in use."_s);
        QCOMPARE(sentence(1, 0), u"a@b knows 1 value that is in use."_s);
        QCOMPARE(sentence(0, 2), u"a@b knows 2 values that may be in use."_s);
        QCOMPARE(sentence(3, 1), u"a@b knows 3 values that are in use, and 1 that may be."_s);
        QCOMPARE(domain::knownValuesSentence({}, {}, true),
                 u"Disabled users know no values that are in use. This count may be too low "
                 u"because requests were archived or lost."_s);
    }
};

QTEST_GUILESS_MAIN(TestKnownValueRules)
#include "tst_known_value_rules.moc"
