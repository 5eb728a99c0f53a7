// Reveal of the values that a read returned (invariants S3, S5).
#include "server/requests/values/secret_wrap_repository.h"
#include "tests/support/services/request_fixture.h"

#include <QCryptographicHash>
#include <QTest>

using namespace Qt::StringLiterals;
using namespace sb;
using core::ErrorCode;
using test::quoted;
using test::RequestFixture;

namespace {

/// An approved read of Dora with one value.
struct ReadFixture : RequestFixture
{
    QUuid dora = addUser(u"Dora"_s, {u"developer"_s});
    QUuid abe = addUser(u"Abe"_s, {u"approver"_s});
    QUuid request = submitted(dora, aRead());
    QUuid wrap = {};

    ReadFixture()
    {
        if (!decision.approve(as(abe), request, {}))
            qFatal("approve failed");
        wrap = postWrap(request, u"K"_s, "s3cr3t-canary");
    }
};

} // namespace

class TestWrapReveal : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void valueCanBeRevealedOnlyOnce();
    void retryWithSameIdempotencyKeyWorksForOneMinute();
    void retryRequiresSameIdempotencyKeyAndSession();
    void emptyValueCanBeRevealed();
    void revealRequiresExecutedRequest_data();
    void revealRequiresExecutedRequest();
    void onlyRequesterCanReveal();
    void revealRequiresCurrentRequestPermission();
    void patchWrapsAreNeverRevealed();
    void expiredValueCannotBeRevealedAndIsErased();
    void supersededValueReturnsNotFound();
    void kmsOutageDoesNotConsumeValue();
    void swappedCiphertextFailsToDecrypt();
    void checkingAvailabilityDoesNotConsumeValue();
    void listShowsMetadataOnly();
};

void TestWrapReveal::valueCanBeRevealedOnlyOnce()
{
    ReadFixture fixture;
    fixture.complete(fixture.request);
    const auto revealed =
        fixture.reveal.reveal(fixture.as(fixture.dora), fixture.request, fixture.wrap);
    QVERIFY2(revealed, qPrintable(revealed ? QString() : revealed.error().message));
    QCOMPARE(revealed->keyName, u"K"_s);
    QVERIFY(revealed->value.view() == "s3cr3t-canary");
    QCOMPARE(revealed->contentHash,
             QCryptographicHash::hash("s3cr3t-canary", QCryptographicHash::Sha256).toHex());
    QCOMPARE(fixture.count("secret_wraps WHERE encrypted_value IS NULL AND shredded_at IS NOT NULL "
                           "AND consumed_by_user = " +
                           quoted(fixture.dora)),
             1);
    QCOMPARE(
        fixture.reveal.reveal(fixture.as(fixture.dora), fixture.request, fixture.wrap).error().code,
        ErrorCode::WrapConsumed);
    QCOMPARE(fixture.count("audit_events WHERE action = 'wrap.retrieve' AND status = 'success' AND "
                           "correlation_id = " +
                           quoted(fixture.request)),
             1);
    QCOMPARE(fixture.count("audit_events WHERE action = 'wrap.retrieve' AND status = 'denied' AND "
                           "correlation_id = " +
                           quoted(fixture.request)),
             1);
    QCOMPARE(fixture.count(
                 "audit_events WHERE metadata::text LIKE '%canary%' OR metadata::text LIKE '%" +
                 revealed->contentHash + "%'"),
             0);
}

void TestWrapReveal::retryWithSameIdempotencyKeyWorksForOneMinute()
{
    ReadFixture fixture;
    fixture.complete(fixture.request);
    const domain::CallContext call = fixture.loggedIn(fixture.dora);
    const auto reveal = [&] {
        return fixture.reveal.reveal(call, fixture.request, fixture.wrap, "key");
    };
    QVERIFY(reveal());
    QCOMPARE(
        fixture.count("secret_wraps WHERE consumed_at IS NOT NULL AND encrypted_value IS NOT NULL "
                      "AND expires_at BETWEEN now() + interval '50 s' AND now() + interval '60 s'"),
        1);
    QCOMPARE(fixture.count("secret_wraps WHERE encode(encrypted_value, 'escape') LIKE '%canary%'"),
             0);
    const auto again = reveal();
    QVERIFY2(again, qPrintable(again ? QString() : again.error().message));
    QVERIFY(again->value.view() == "s3cr3t-canary");
    QCOMPARE(fixture.value("SELECT string_agg(action, ' ' ORDER BY seq) FROM audit_events WHERE "
                           "action LIKE 'wrap.re%'"),
             u"wrap.retrieve wrap.refetch"_s);
    QCOMPARE(fixture.reveal.probe(call, fixture.request, fixture.wrap).error().code,
             ErrorCode::WrapConsumed);

    fixture.sql("UPDATE secret_wraps SET expires_at = now() - interval '1 second'");
    QCOMPARE(reveal().error().code, ErrorCode::WrapConsumed);
    QCOMPARE(fixture.expiry.shredExpiredWraps(RequestFixture::asSystem(), 100), 1);
    QCOMPARE(fixture.count("secret_wraps WHERE encrypted_value IS NOT NULL"), 0);
    QVERIFY2(fixture.count("audit_events WHERE action = 'wrap.expire'") == 0, "it was used");
    QCOMPARE(reveal().error().code, ErrorCode::WrapConsumed);
}

void TestWrapReveal::retryRequiresSameIdempotencyKeyAndSession()
{
    ReadFixture fixture;
    fixture.complete(fixture.request);
    const domain::CallContext call = fixture.loggedIn(fixture.dora);
    const auto reveal = [&](const domain::CallContext &caller, const QByteArray &key) {
        const auto revealed = fixture.reveal.reveal(caller, fixture.request, fixture.wrap, key);
        return revealed ? u"revealed"_s : core::errorCodeName(revealed.error().code).toString();
    };
    QCOMPARE(reveal(call, "key"), u"revealed"_s);
    QCOMPARE(reveal(call, "other"), u"wrap_consumed"_s);
    QCOMPARE(reveal(call, {}), u"wrap_consumed"_s);
    domain::CallContext elsewhere = call;
    elsewhere.actor.sessionId = QUuid::createUuid();
    QCOMPARE(reveal(elsewhere, "key"), u"wrap_consumed"_s);
    domain::CallContext token = fixture.as(fixture.dora);
    token.actor.tokenId = QUuid::createUuid();
    QCOMPARE(reveal(token, "key"), u"wrap_consumed"_s);
    // A user who has lost the role does not get it again.
    fixture.revokeGrants(fixture.dora);
    domain::CallContext later = fixture.as(fixture.dora);
    later.actor.sessionId = call.actor.sessionId;
    QCOMPARE(reveal(later, "key"), u"missing_permission"_s);
    QCOMPARE(reveal(call, "key"), u"missing_permission"_s);
}

void TestWrapReveal::emptyValueCanBeRevealed()
{
    ReadFixture fixture;
    const QUuid empty = fixture.postWrap(fixture.request, u"E"_s, "");
    fixture.complete(fixture.request);
    const auto revealed = fixture.reveal.reveal(fixture.as(fixture.dora), fixture.request, empty);
    QVERIFY(revealed);
    QVERIFY(revealed->value.isEmpty());
}

void TestWrapReveal::revealRequiresExecutedRequest_data()
{
    QTest::addColumn<QString>("status");
    QTest::addColumn<ErrorCode>("code");
    for (const char *status : {"pending", "approved"})
        QTest::newRow(status) << QString::fromLatin1(status) << ErrorCode::NotReady;
    // These requests have no value, now or later.
    for (const char *status : {"rejected", "cancelled", "failed", "expired"})
        QTest::newRow(status) << QString::fromLatin1(status) << ErrorCode::WrapExpired;
}

void TestWrapReveal::revealRequiresExecutedRequest()
{
    QFETCH(QString, status);
    QFETCH(ErrorCode, code);
    ReadFixture fixture;
    fixture.sql("UPDATE access_requests SET status = '" + status.toLatin1() + "'");
    QCOMPARE(
        fixture.reveal.reveal(fixture.as(fixture.dora), fixture.request, fixture.wrap).error().code,
        code);
    QCOMPARE(fixture.count("secret_wraps WHERE consumed_at IS NOT NULL"), 0);
}

void TestWrapReveal::onlyRequesterCanReveal()
{
    ReadFixture fixture;
    fixture.complete(fixture.request);
    const QUuid sam = fixture.addUser(u"Sam"_s, {u"developer"_s});
    const QUuid audrey = fixture.addUser(u"Audrey"_s, {u"auditor"_s});
    for (const QUuid &seer : {fixture.abe, audrey}) {
        QCOMPARE(
            fixture.reveal.reveal(fixture.as(seer), fixture.request, fixture.wrap).error().code,
            ErrorCode::Forbidden);
        QCOMPARE(fixture.reveal.list(fixture.as(seer), fixture.request).error().code,
                 ErrorCode::Forbidden);
    }
    QCOMPARE(fixture.reveal.reveal(fixture.as(sam), fixture.request, fixture.wrap).error().code,
             ErrorCode::NotFound);
    QCOMPARE(fixture.reveal.list(fixture.as(sam), fixture.request).error().code,
             ErrorCode::NotFound);
    QCOMPARE(fixture.reveal.reveal(fixture.as(fixture.dora), QUuid::createUuid(), fixture.wrap)
                 .error()
                 .code,
             ErrorCode::NotFound);
    const QUuid other = fixture.submitted(fixture.dora, RequestFixture::aRead());
    fixture.complete(other);
    QCOMPARE(fixture.reveal.reveal(fixture.as(fixture.dora), other, fixture.wrap).error().code,
             ErrorCode::NotFound);
    QCOMPARE(fixture.count("secret_wraps WHERE consumed_at IS NOT NULL"), 0);
    QCOMPARE(fixture.count("audit_events WHERE status = 'denied' AND correlation_id = " +
                           quoted(fixture.request)),
             4);
}

/// A user who has lost the role can no longer reveal values requested with it.
void TestWrapReveal::revealRequiresCurrentRequestPermission()
{
    ReadFixture fixture;
    fixture.complete(fixture.request);
    fixture.revokeGrants(fixture.dora);
    const auto reveal = [&] {
        return fixture.reveal.reveal(fixture.as(fixture.dora), fixture.request, fixture.wrap);
    };
    QCOMPARE(reveal().error().code, ErrorCode::MissingPermission);
    QCOMPARE(fixture.count("audit_events WHERE action = 'wrap.retrieve' AND status = 'denied'"), 1);
    // The failed call did not consume the value.
    fixture.grant(fixture.dora, u"developer"_s);
    QVERIFY(reveal());
}

void TestWrapReveal::patchWrapsAreNeverRevealed()
{
    ReadFixture fixture;
    const QUuid patch = fixture.submitted(fixture.dora, RequestFixture::aPatch());
    fixture.complete(patch);
    const QUuid wrap(
        fixture.value("SELECT id FROM secret_wraps WHERE request_id = " + quoted(patch)));
    QCOMPARE(fixture.reveal.reveal(fixture.as(fixture.dora), patch, wrap).error().code,
             ErrorCode::NotFound);
    QCOMPARE(fixture.reveal.list(fixture.as(fixture.dora), patch)->size(), 1U);
}

void TestWrapReveal::expiredValueCannotBeRevealedAndIsErased()
{
    ReadFixture fixture;
    fixture.complete(fixture.request);
    fixture.sql("UPDATE secret_wraps SET expires_at = now() - interval '1 second'");
    QCOMPARE(
        fixture.reveal.reveal(fixture.as(fixture.dora), fixture.request, fixture.wrap).error().code,
        ErrorCode::WrapExpired);
    QCOMPARE(fixture.expiry.shredExpiredWraps(RequestFixture::asSystem(), 100), 1);
    QCOMPARE(fixture.expiry.shredExpiredWraps(RequestFixture::asSystem(), 100), 0);
    QCOMPARE(
        fixture.reveal.reveal(fixture.as(fixture.dora), fixture.request, fixture.wrap).error().code,
        ErrorCode::WrapExpired);
    QCOMPARE(fixture.count("secret_wraps WHERE encrypted_value IS NOT NULL"), 0);
    QCOMPARE(
        fixture.count(
            "audit_events WHERE action = 'wrap.expire' AND actor = 'system' AND correlation_id = " +
            quoted(fixture.request)),
        1);
}

void TestWrapReveal::supersededValueReturnsNotFound()
{
    ReadFixture fixture;
    storage::Transaction tx(fixture.db.database.connection());
    storage::wraps::supersede(tx, fixture.request, {u"K"_s});
    tx.commit();
    const QUuid later = fixture.postWrap(fixture.request, u"K"_s, "newer");
    fixture.complete(fixture.request);
    QCOMPARE(
        fixture.reveal.reveal(fixture.as(fixture.dora), fixture.request, fixture.wrap).error().code,
        ErrorCode::NotFound);
    QCOMPARE(fixture.reveal.list(fixture.as(fixture.dora), fixture.request)->size(), 1U);
    QVERIFY(fixture.reveal.reveal(fixture.as(fixture.dora), fixture.request, later)->value.view() ==
            "newer");
}

void TestWrapReveal::kmsOutageDoesNotConsumeValue()
{
    ReadFixture fixture;
    fixture.complete(fixture.request);
    fixture.kms.available = false;
    QCOMPARE(
        fixture.reveal.reveal(fixture.as(fixture.dora), fixture.request, fixture.wrap).error().code,
        ErrorCode::Unavailable);
    fixture.kms.available = true;
    QVERIFY(fixture.reveal.reveal(fixture.as(fixture.dora), fixture.request, fixture.wrap));
}

void TestWrapReveal::swappedCiphertextFailsToDecrypt()
{
    ReadFixture fixture;
    const QUuid other = fixture.postWrap(fixture.request, u"L"_s, "other");
    fixture.complete(fixture.request);
    fixture.sql("UPDATE secret_wraps w SET encrypted_value = o.encrypted_value, nonce = o.nonce, "
                "data_key_ciphertext = o.data_key_ciphertext FROM secret_wraps o WHERE w.id = " +
                quoted(fixture.wrap) + " AND o.id = " + quoted(other));
    QCOMPARE(
        fixture.reveal.reveal(fixture.as(fixture.dora), fixture.request, fixture.wrap).error().code,
        ErrorCode::Internal);
    fixture.sql("UPDATE secret_wraps SET key_name = 'M' WHERE id = " + quoted(other));
    QCOMPARE(fixture.reveal.reveal(fixture.as(fixture.dora), fixture.request, other).error().code,
             ErrorCode::Internal);
    QCOMPARE(fixture.count("secret_wraps WHERE consumed_at IS NOT NULL"), 0);
}

void TestWrapReveal::checkingAvailabilityDoesNotConsumeValue()
{
    ReadFixture fixture;
    QCOMPARE(
        fixture.reveal.probe(fixture.as(fixture.dora), fixture.request, fixture.wrap).error().code,
        ErrorCode::NotReady);
    fixture.complete(fixture.request);
    QVERIFY(fixture.reveal.probe(fixture.as(fixture.dora), fixture.request, fixture.wrap));
    QVERIFY(fixture.reveal.probe(fixture.as(fixture.dora), fixture.request, fixture.wrap));
    QVERIFY(fixture.reveal.reveal(fixture.as(fixture.dora), fixture.request, fixture.wrap));
    QCOMPARE(
        fixture.reveal.probe(fixture.as(fixture.dora), fixture.request, fixture.wrap).error().code,
        ErrorCode::WrapConsumed);
}

void TestWrapReveal::listShowsMetadataOnly()
{
    ReadFixture fixture;
    const auto wraps = fixture.reveal.list(fixture.as(fixture.dora), fixture.request);
    QVERIFY(wraps);
    QCOMPARE(wraps->size(), 1U);
    QCOMPARE(wraps->at(0).id, fixture.wrap);
    QVERIFY(wraps->at(0).encryptedValue.isEmpty());
    QVERIFY(!wraps->at(0).consumedAt);
}

QTEST_GUILESS_MAIN(TestWrapReveal)
#include "tst_wrap_reveal.moc"
