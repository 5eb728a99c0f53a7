// What a person's machine believes of the server, and where it lets a plain value go.
#include "shared/lock/distrust.h"
#include "shared/lock/order_request.h"
#include "shared/lock/plain_values.h"
#include "tests/support/signed_orders.h"

#include <QTest>

using namespace Qt::StringLiterals;
using namespace sb;

namespace {

lock::OwnLocks locksOfCarl()
{
    return {lock::lockFileFrom(test::lockFor({u"carl"_s})).value()};
}

api::Location inVault(const QString &name, const std::optional<QString> &store = {})
{
    return {
        .providerType = u"vault"_s, .clusterName = store, .kvMount = u"kv"_s, .effectiveRef = name};
}

/// Returns the request as an honest server describes it.
api::AccessRequest honestRequestOf(const lock::Order &order, const QString &signer = u"carl"_s)
{
    api::AccessRequest request = lock::requestOf(order);
    request.requesterEmail = order.by;
    request.effectiveRef = order.secret.effectiveRef;
    request.kvMount = order.secret.kvMount;
    request.signatures = {test::signatureOf(signer, lock::Role::Request, order)};
    return request;
}

api::AccessRequest unsignedRequest(const QString &target, const QString &shown)
{
    api::AccessRequest request{.targetProviderType = u"vault"_s, .targetSecretRef = target};
    request.effectiveRef = shown;
    return request;
}

/// Returns the message of an error, or else `success`.
template <typename T> QString outcomeOf(const core::Result<T> &result, const QString &success)
{
    return result ? success : result.error().message;
}

} // namespace

class TestDistrust : public QObject
{
    Q_OBJECT

private Q_SLOTS:

    void sendingPlaintextValueRequiresTypedOrConfirmedSecretName_data()
    {
        using lock::Secrets;
        QTest::addColumn<Secrets>("secrets");
        QTest::addColumn<Secrets>("intended");
        QTest::addColumn<QString>("outcome");
        const auto row = [](const char *name, const Secrets &secrets, const Secrets &intended,
                            const QString &outcome) {
            QTest::newRow(name) << secrets << intended << outcome;
        };
        const auto path = [](const QString &name) { return api::Location{.effectiveRef = name}; };
        const api::Location open = inVault(u"dev/db"_s);
        const api::Location namesake = inVault(u"prod/db"_s, u"us"_s);
        const QString goes = u"goes"_s;
        const QString asksForOpen = u"Not locked: vault kv/dev/db."_s;
        const QString asksForNamesake = u"Not locked: vault us kv/prod/db."_s;
        row("locked", {inVault(u"prod/db"_s)}, {}, goes);
        row("named by the server", {open}, {}, asksForOpen);
        row("typed or confirmed", {open}, {open}, goes);
        row("typed path", {open}, {path(u"dev/db"_s)}, goes);
        row("empty store of the server", {inVault(u"dev/db"_s, u""_s)}, {open}, goes);
        row("another path", {open}, {path(u"dev/other"_s)}, asksForOpen);
        row("prefix of the server", {open}, {path(u"db"_s)}, asksForOpen);
        row("another store", {open}, {inVault(u"dev/db"_s, u"us"_s)}, asksForOpen);
        row("another mount", {open}, {{.kvMount = u"old"_s, .effectiveRef = u"dev/db"_s}},
            asksForOpen);
        row("another provider", {open}, {{.providerType = u"file"_s, .effectiveRef = u"dev/db"_s}},
            asksForOpen);
        row("empty path", {inVault({})}, {path({})}, u"Not locked: vault kv/."_s);
        row("store of the server", {namesake}, {path(u"prod/db"_s)}, asksForNamesake);
        row("provider of the server", {{.providerType = u"file"_s, .effectiveRef = u"prod/db"_s}},
            {path(u"prod/db"_s)}, u"Not locked: file prod/db."_s);
        row("typed store", {namesake}, {{.clusterName = u"us"_s, .effectiveRef = u"prod/db"_s}},
            goes);
        row("confirmed namesake", {namesake}, {namesake}, goes);
        row("capitals in Azure", {{.providerType = u"azure-kv"_s, .effectiveRef = u"db"_s}},
            {path(u"DB"_s)}, goes);
        row("Cyrillic letter", {inVault(u"pr\u043ed/db"_s)}, {path(u"prod/db"_s)},
            u"Not locked: vault \"kv/pr\\u043ed/db\"."_s);
        row("misspelt", {inVault(u"Prod/db"_s)}, {inVault(u"Prod/db"_s)},
            u"This name is similar"_s);
        row("one of two typed", {namesake, open}, {namesake}, asksForOpen);
        row("locked and open", {inVault(u"prod/db"_s), open}, {open}, u"Only some"_s);
    }

    void sendingPlaintextValueRequiresTypedOrConfirmedSecretName()
    {
        QFETCH(lock::Secrets, secrets);
        QFETCH(lock::Secrets, intended);
        QFETCH(QString, outcome);
        const auto open = lock::secretsToConfirm(locksOfCarl(), secrets, intended);
        const QString actual = outcomeOf(
            open, !open || open->empty() ? u"goes"_s : lock::notLockedText(open->front()));
        QVERIFY2(actual.startsWith(outcome), qPrintable(actual));
        QVERIFY(lock::secretsToConfirm({}, secrets, intended).value().empty());
    }

    void generatedKeptRemovedAndAskedKeysCarryNoValue()
    {
        std::vector<client::PatchValue> values;
        values.push_back({.generate = api::GeneratedValue()});
        values.push_back({.isKept = true});
        values.push_back({.isRemoved = true});
        values.push_back({.ask = api::ValueAsk()});
        QVERIFY(!lock::carriesValue(values));
        values.push_back({.keyName = u"EMPTY"_s});
        QVERIFY(lock::carriesValue(values));
    }

    void actionsOnLockedRequestAreRestrictedWithoutSavedOrder_data()
    {
        QTest::addColumn<api::AccessRequest>("unverified");
        for (const char *action : {"reveal", "correct", "repeat", "undo"})
            QTest::addColumn<QString>(action);
        const QString plain = u"plain"_s;
        const QString ordered = u"ordered"_s;
        const QString elsewhere = u"this machine does not have the request's signed order"_s;
        const QString unsignedRepeat = u"has no signed order"_s;
        const QString unsignedUndo = u"without an order is not supported"_s;
        const lock::Order order = test::orderBy(u"carl"_s);
        QTest::newRow("open") << unsignedRequest(u"dev/db"_s, u"dev/db"_s) << plain << plain
                              << plain << plain;
        QTest::newRow("locked target") << unsignedRequest(u"prod/db"_s, u"dev/db"_s) << elsewhere
                                       << elsewhere << unsignedRepeat << unsignedUndo;
        QTest::newRow("shown as locked") << unsignedRequest(u"dev/db"_s, u"prod/db"_s) << elsewhere
                                         << elsewhere << unsignedRepeat << unsignedUndo;
        QTest::newRow("misspelt") << unsignedRequest(u"Prod/db"_s, u"Prod/db"_s) << elsewhere
                                  << elsewhere << unsignedRepeat << unsignedUndo;
        QTest::newRow("signed") << honestRequestOf(order) << elsewhere << elsewhere << ordered
                                << ordered;
        QTest::newRow("signed with a new key") << honestRequestOf(order, u"new"_s) << elsewhere
                                               << elsewhere << u"sbctl lock add FILE"_s << ordered;
        api::AccessRequest unverified = honestRequestOf(order);
        unverified.targetKeys = {u"NOTE"_s};
        QTest::newRow("other keys") << unverified << elsewhere << elsewhere
                                    << u"(mismatched keys)"_s << u"(mismatched keys)"_s;
        unverified = honestRequestOf(order);
        unverified.requesterEmail = u"renamed@example.org"_s;
        QTest::newRow("new address of the requester")
            << unverified << elsewhere << elsewhere << u"(mismatched requester)"_s << ordered;
        unverified = honestRequestOf(order);
        unverified.signatures = honestRequestOf(test::orderBy(u"carl"_s)).signatures;
        QTest::newRow("signature of another order")
            << unverified << elsewhere << elsewhere << u"no valid signature"_s << ordered;
    }

    void actionsOnLockedRequestAreRestrictedWithoutSavedOrder()
    {
        QFETCH(api::AccessRequest, unverified);
        const lock::OwnLocks locks = locksOfCarl();
        const auto again = [&](bool mayCorrect) {
            unverified.mayCorrect = mayCorrect;
            const auto request = lock::requestAsOrdered(locks, {}, unverified);
            return outcomeOf(request, request && request->isSigned() ? u"ordered"_s : u"plain"_s);
        };
        const auto undone = lock::orderToUndo(locks, {}, unverified);
        QFETCH(QString, reveal);
        QFETCH(QString, correct);
        QFETCH(QString, repeat);
        QFETCH(QString, undo);
        for (const auto &[actual, wanted] :
             {std::pair(outcomeOf(lock::checkMayReveal(locks, {}, unverified), u"plain"_s), reveal),
              {again(true), correct},
              {again(false), repeat},
              {outcomeOf(undone, undone && *undone ? u"ordered"_s : u"plain"_s), undo}})
            QVERIFY2(actual.contains(wanted), qPrintable(actual));
    }

    void savedOrderOverridesFieldsFromServer()
    {
        const lock::OwnLocks locks = locksOfCarl();
        std::optional kept =
            lock::KeptOrder{.order = test::orderBy(u"carl"_s), .down = core::SecretBytes(32)};
        api::AccessRequest unverified = unsignedRequest(u"dev/db"_s, u"dev/db"_s);
        unverified.targetKeys = {u"NOTE"_s};
        unverified.undoesId = QUuid::createUuid();
        unverified.environment = u"live"_s;
        const api::AccessRequest own = lock::requestAsOrdered(locks, kept, unverified).value();
        QVERIFY(lock::shownLocationOf(own) == kept->order.secret);
        QCOMPARE(own.targetSecretRef, u"prod/db"_s);
        QCOMPARE(own.targetKeys, QStringList{u"K"_s});
        QVERIFY(!own.undoesId && own.environment == unverified.environment);
        QVERIFY(lock::orderToUndo(locks, kept, unverified).value() == kept->order);

        QVERIFY(lock::checkNewId({}, {}) && lock::checkNewId(kept, kept->order));
        QVERIFY(!lock::checkNewId(kept, {}) && !lock::checkNewId(kept, test::orderBy(u"carl"_s)));

        QVERIFY(lock::checkMayReveal(locks, kept, unverified).error().code ==
                core::ErrorCode::NotFound);
        kept->order.readsAll = true;
        QVERIFY(lock::checkMayReveal(locks, kept, unverified));
        kept->down = {};
        QVERIFY(lock::checkMayReveal(locks, kept, unverified).error().code ==
                core::ErrorCode::WrapConsumed);
    }
};

QTEST_GUILESS_MAIN(TestDistrust)
#include "tst_distrust.moc"
