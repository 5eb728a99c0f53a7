// Exchange of values between server and agent (invariants S3, S5, S8).
#include "shared/crypto/aes_gcm.h"
#include "tests/support/services/job_fixture.h"

#include <QTest>

using namespace Qt::StringLiterals;
using namespace sb;
using core::ErrorCode;
using services::PostedWrap;
using test::JobFixture;

namespace {

core::SecretBytes secretOf(const char *text)
{
    return core::SecretBytes::copyOf(std::string_view(text));
}

PostedWrap plain(const QUuid &request, const QString &key, const char *value)
{
    PostedWrap posted{.requestId = request, .keyName = key};
    posted.value = secretOf(value);
    return posted;
}

PostedWrap underDek(const QUuid &request, const crypto::DataKey &dek, const char *value)
{
    const QByteArray nonce = crypto::randomNonce();
    const auto text = secretOf(value);
    PostedWrap posted{.requestId = request, .keyName = u"K"_s};
    posted.envelope = crypto::DekEnvelope{
        .ciphertext = *crypto::aesGcmSeal(dek.plaintext.span(), nonce, {}, text.span()),
        .nonce = nonce,
        .dekCiphertext = dek.wrapped,
        .dekKmsKeyId = dek.keyId};
    return posted;
}

} // namespace

class TestWrapExchange : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void wrapCanBeFetchedOnlyOnceWithoutClaimId();
    void sameClaimCanFetchWrapAgain();
    void onlyNewClaimCanFetchAfterClaimExpires();
    void fetchingWrapWithoutClaimReturnsNotFound();
    void tamperedWrapsAreNotDecrypted_data();
    void tamperedWrapsAreNotDecrypted();
    void kmsOutageDoesNotConsumeWrap();
    void expiredWrapCannotBeFetched();
    void onlyRequestedKeysCanBePosted();
    void laterPostReplacesEarlierValue();
    void dataKeyIsSingleUseAndBoundToAgent();
    void agentCannotChooseTheKmsKey();
    void damagedEnvelopesAreRefused();
    void kmsDecryptionFailureDoesNotConsumeDataKey();
    void postingWrapRequiresCurrentClaim();
};

void TestWrapExchange::wrapCanBeFetchedOnlyOnceWithoutClaimId()
{
    JobFixture fixture;
    const QUuid agent = fixture.mint();
    const QUuid request = fixture.approvedPatch({{u"K"_s, "v"}, {u"E"_s, ""}});
    fixture.claimed(agent);
    const auto call = JobFixture::asAgent(agent);
    for (const char *key : {"K", "E"}) {
        const QUuid wrap = fixture.wrapOf(request, key);
        const auto fetched = fixture.exchange.fetch(call, wrap, {});
        QVERIFY(fetched);
        QCOMPARE(fetched->value->view(), std::string_view(key[0] == 'K' ? "v" : ""));
        QCOMPARE(fixture.exchange.fetch(call, wrap, {}).error().code, ErrorCode::WrapConsumed);
    }
    QCOMPARE(fixture.count("audit_events WHERE action = 'wrap.retrieve' AND status = 'success'"),
             2);
    QCOMPARE(fixture.count("audit_events WHERE action = 'wrap.retrieve' AND status = 'denied'"), 2);
    QCOMPARE(fixture.value("SELECT attempts FROM sync_jobs"), u"1"_s);
}

void TestWrapExchange::sameClaimCanFetchWrapAgain()
{
    JobFixture fixture;
    const QUuid agent = fixture.mint();
    const QUuid wrap = fixture.wrapOf(fixture.approvedPatch());
    const auto job = fixture.claimed(agent);
    const auto call = JobFixture::asAgent(agent);
    QVERIFY(fixture.exchange.fetch(call, wrap, job.claimId));
    QVERIFY(fixture.exchange.fetch(call, wrap, job.claimId));
    QCOMPARE(fixture.exchange.fetch(call, wrap, QUuid::createUuid()).error().code,
             ErrorCode::ClaimLost);
    QCOMPARE(fixture.exchange.fetch(call, wrap, {}).error().code, ErrorCode::WrapConsumed);
    QCOMPARE(fixture.count("audit_events WHERE action = 'wrap.refetch'"), 1);
}

void TestWrapExchange::onlyNewClaimCanFetchAfterClaimExpires()
{
    JobFixture fixture;
    const QUuid agent = fixture.mint();
    const QUuid other = fixture.mint();
    const QUuid wrap = fixture.wrapOf(fixture.approvedPatch());
    const auto first = fixture.claimed(agent);
    QVERIFY(fixture.exchange.fetch(JobFixture::asAgent(agent), wrap, first.claimId));
    fixture.lapse();
    QCOMPARE(fixture.exchange.fetch(JobFixture::asAgent(agent), wrap, first.claimId).error().code,
             ErrorCode::ClaimLost);
    fixture.claimed(other);
    QVERIFY(fixture.exchange.fetch(JobFixture::asAgent(other), wrap, {}));
    QCOMPARE(fixture.count("audit_events WHERE action = 'wrap.rearm'"), 1);
    QCOMPARE(fixture.exchange.fetch(JobFixture::asAgent(other), wrap, {}).error().code,
             ErrorCode::WrapConsumed);
    // The previous agent learns only that its claim is lost.
    QVERIFY(!fixture.exchange.fetch(JobFixture::asAgent(agent), wrap, first.claimId));
}

void TestWrapExchange::fetchingWrapWithoutClaimReturnsNotFound()
{
    JobFixture fixture;
    const QUuid agent = fixture.mint();
    const QUuid other = fixture.mint();
    const QUuid request = fixture.approvedPatch();
    const QUuid wrap = fixture.wrapOf(request);
    const auto code = [&](const QUuid &who, const QUuid &which) {
        return fixture.exchange.fetch(JobFixture::asAgent(who), which, {}).error().code;
    };
    // No agent has claimed the job yet.
    QCOMPARE(code(agent, wrap), ErrorCode::NotFound);
    const auto job = fixture.claimed(agent);
    QCOMPARE(code(other, wrap), ErrorCode::NotFound);
    QCOMPARE(code(agent, QUuid::createUuid()), ErrorCode::NotFound);
    QCOMPARE(fixture.exchange.fetch(JobFixture::asAgent(other), wrap, job.claimId).error().code,
             ErrorCode::NotFound);
    QVERIFY(fixture.queue.complete(JobFixture::asAgent(agent), job.id, {.succeeded = true}));
    QCOMPARE(code(agent, wrap), ErrorCode::WrongState);
    // Only the requester can open the wraps of a read.
    const QUuid read = fixture.approvedRead();
    fixture.claimed(agent);
    const auto posted = fixture.exchange.post(JobFixture::asAgent(agent), plain(read, u"K"_s, "v"));
    QVERIFY(posted);
    QCOMPARE(code(agent, posted->wrapId), ErrorCode::NotFound);
    QCOMPARE(fixture.count("secret_wraps WHERE consumed_at IS NOT NULL"), 0);
}

void TestWrapExchange::tamperedWrapsAreNotDecrypted_data()
{
    QTest::addColumn<QByteArray>("tampering");
    const QByteArray from = " FROM secret_wraps o WHERE w.key_name = 'K' AND o.key_name = 'O'";
    QTest::newRow("another key's value")
        << "UPDATE secret_wraps w SET encrypted_value = o.encrypted_value, nonce = o.nonce, "
           "data_key_ciphertext = o.data_key_ciphertext"_ba +
               from;
    QTest::newRow("renamed") << "UPDATE secret_wraps SET key_name = 'X' WHERE key_name = 'O';"
                                "UPDATE secret_wraps SET key_name = 'O' WHERE key_name = 'K'"_ba;
    QTest::newRow("one bit")
        << "UPDATE secret_wraps SET encrypted_value = set_bit(encrypted_value, 3, "
           "1 - get_bit(encrypted_value, 3))"_ba;
    QTest::newRow("nonce") << "UPDATE secret_wraps SET nonce = set_byte(nonce, 0, "
                              "255 - get_byte(nonce, 0))"_ba;
    QTest::newRow("another KMS key") << "UPDATE secret_wraps SET kms_key_id = 'fake:2'"_ba;
}

void TestWrapExchange::tamperedWrapsAreNotDecrypted()
{
    QFETCH(QByteArray, tampering);
    JobFixture fixture;
    const QUuid agent = fixture.mint();
    const QUuid request = fixture.approvedPatch({{u"K"_s, "4711-canary"}, {u"O"_s, "other"}});
    const QUuid wrap = fixture.wrapOf(request);
    fixture.claimed(agent);
    fixture.sql(tampering);
    const auto fetched = fixture.exchange.fetch(JobFixture::asAgent(agent), wrap, {});
    QVERIFY(!fetched);
    QVERIFY(!fetched.error().message.contains(u"4711"_s));
    QCOMPARE(fixture.count("secret_wraps WHERE consumed_at IS NOT NULL"), 0);
}

void TestWrapExchange::kmsOutageDoesNotConsumeWrap()
{
    JobFixture fixture;
    const QUuid agent = fixture.mint();
    const QUuid wrap = fixture.wrapOf(fixture.approvedPatch());
    fixture.claimed(agent);
    fixture.kms.available = false;
    QCOMPARE(fixture.exchange.fetch(JobFixture::asAgent(agent), wrap, {}).error().code,
             ErrorCode::Unavailable);
    QVERIFY(!fixture.exchange.issueDek(JobFixture::asAgent(agent)));
    fixture.kms.available = true;
    QVERIFY(fixture.exchange.fetch(JobFixture::asAgent(agent), wrap, {}));
    QCOMPARE(fixture.count("issued_deks"), 0);
}

void TestWrapExchange::expiredWrapCannotBeFetched()
{
    JobFixture fixture;
    const QUuid agent = fixture.mint();
    const QUuid wrap = fixture.wrapOf(fixture.approvedPatch());
    fixture.claimed(agent);
    fixture.sql("UPDATE secret_wraps SET expires_at = now() - interval '1 ms'");
    QCOMPARE(fixture.exchange.fetch(JobFixture::asAgent(agent), wrap, {}).error().code,
             ErrorCode::WrapExpired);
}

void TestWrapExchange::onlyRequestedKeysCanBePosted()
{
    JobFixture fixture;
    const QUuid agent = fixture.mint();
    const auto call = JobFixture::asAgent(agent);
    const QUuid named = fixture.approvedRead({u"K"_s});
    fixture.claimed(agent);
    QVERIFY(fixture.exchange.post(call, plain(named, u"K"_s, "v")));
    QVERIFY(!fixture.exchange.post(call, plain(named, u"OTHER"_s, "v")));
    const QUuid open = fixture.approvedRead({});
    fixture.claimed(agent);
    QVERIFY(fixture.exchange.post(call, plain(open, u"anything"_s, "")));
    QVERIFY(!fixture.exchange.post(call, plain(open, QString(1025, u'k'), "v")));
    const QUuid patch = fixture.approvedPatch();
    fixture.claimed(agent);
    QVERIFY(!fixture.exchange.post(call, plain(patch, u"K"_s, "v")));
    QCOMPARE(fixture.count("secret_wraps w JOIN access_requests r ON r.id = w.request_id WHERE "
                           "r.type = 'read'"),
             2);
}

void TestWrapExchange::laterPostReplacesEarlierValue()
{
    JobFixture fixture;
    const QUuid agent = fixture.mint();
    const auto call = JobFixture::asAgent(agent);
    const QUuid request = fixture.approvedRead();
    const auto job = fixture.claimed(agent);
    const auto first = fixture.exchange.post(call, plain(request, u"K"_s, "old"));
    const auto second = fixture.exchange.post(call, plain(request, u"K"_s, "new"));
    QVERIFY(first && second);
    QVERIFY(first->wrapId != second->wrapId);
    QCOMPARE(fixture.count("secret_wraps WHERE encrypted_value IS NOT NULL"), 1);
    QVERIFY(fixture.queue.complete(call, job.id, {.succeeded = true}));
    const auto revealed = fixture.reveal.reveal(fixture.as(fixture.dora), request, second->wrapId);
    QVERIFY(revealed);
    QCOMPARE(revealed->value.view(), std::string_view("new"));
    QVERIFY(!fixture.reveal.reveal(fixture.as(fixture.dora), request, first->wrapId));
}

void TestWrapExchange::dataKeyIsSingleUseAndBoundToAgent()
{
    JobFixture fixture;
    const QUuid agent = fixture.mint();
    const QUuid other = fixture.mint();
    const auto call = JobFixture::asAgent(agent);
    const QUuid request = fixture.approvedRead();
    fixture.claimed(agent);
    const auto dek = fixture.exchange.issueDek(call);
    QVERIFY(dek);
    QVERIFY(fixture.exchange.post(call, underDek(request, *dek, "v")));
    QCOMPARE(fixture.exchange.post(call, underDek(request, *dek, "v")).error().code,
             ErrorCode::DekSpent);
    // Data keys of another agent, an unknown one and an expired one.
    const auto foreign = fixture.exchange.issueDek(JobFixture::asAgent(other));
    QCOMPARE(fixture.exchange.post(call, underDek(request, *foreign, "v")).error().code,
             ErrorCode::InvalidField);
    const auto unknown = fixture.kms.generateDataKey();
    QCOMPARE(fixture.exchange.post(call, underDek(request, *unknown, "v")).error().code,
             ErrorCode::InvalidField);
    const auto old = fixture.exchange.issueDek(call);
    fixture.sql("UPDATE issued_deks SET expires_at = now() - interval '1 ms'");
    QCOMPARE(fixture.exchange.post(call, underDek(request, *old, "v")).error().code,
             ErrorCode::InvalidField);
    QCOMPARE(fixture.count("secret_wraps"), 1);
}

/// With AWS KMS the key id contains the region that the server calls. An agent must not choose it.
void TestWrapExchange::agentCannotChooseTheKmsKey()
{
    JobFixture fixture;
    const QUuid agent = fixture.mint();
    const auto call = JobFixture::asAgent(agent);
    const QUuid request = fixture.approvedRead();
    fixture.claimed(agent);
    for (const QString &claimedKeyId : {u"aws-kms:elsewhere:key"_s, QString()}) {
        const auto dek = fixture.exchange.issueDek(call);
        PostedWrap posted = underDek(request, *dek, "v");
        posted.envelope->dekKmsKeyId = claimedKeyId;
        QVERIFY(fixture.exchange.post(call, posted));
    }
    // Rows in upgraded databases may have no key id.
    const auto dek = fixture.exchange.issueDek(call);
    fixture.sql("UPDATE issued_deks SET kms_key_id = NULL, kms_mark = NULL");
    QVERIFY(fixture.exchange.post(call, underDek(request, *dek, "v")));
}

void TestWrapExchange::damagedEnvelopesAreRefused()
{
    JobFixture fixture;
    const QUuid agent = fixture.mint();
    const auto call = JobFixture::asAgent(agent);
    const QUuid request = fixture.approvedRead();
    fixture.claimed(agent);
    const auto dek = fixture.exchange.issueDek(call);
    PostedWrap damaged = underDek(request, *dek, "v");
    damaged.envelope->ciphertext[0] = char(damaged.envelope->ciphertext[0] ^ 1);
    QCOMPARE(fixture.exchange.post(call, damaged).error().code, ErrorCode::InvalidField);
    // The rollback also released the data key, so a valid envelope still works.
    QVERIFY(fixture.exchange.post(call, underDek(request, *dek, "v")));
}

/// An agent fails its job for good if the server blames the envelope. An error of the KMS must be
/// reported as temporary.
void TestWrapExchange::kmsDecryptionFailureDoesNotConsumeDataKey()
{
    JobFixture fixture;
    const QUuid agent = fixture.mint();
    const auto call = JobFixture::asAgent(agent);
    const QUuid request = fixture.approvedRead();
    fixture.claimed(agent);
    const auto dek = fixture.exchange.issueDek(call);
    for (const auto fault : {test::FakeKms::Opens::Nothing, test::FakeKms::Opens::Wrong}) {
        fixture.kms.opens = fault;
        QCOMPARE(fixture.exchange.post(call, underDek(request, *dek, "v")).error().code,
                 ErrorCode::Unavailable);
    }
    fixture.kms.opens = test::FakeKms::Opens::Right;
    QVERIFY(fixture.exchange.post(call, underDek(request, *dek, "v")));
}

void TestWrapExchange::postingWrapRequiresCurrentClaim()
{
    JobFixture fixture;
    const QUuid agent = fixture.mint();
    const QUuid other = fixture.mint();
    const QUuid request = fixture.approvedRead();
    QVERIFY(!fixture.exchange.post(JobFixture::asAgent(agent), plain(request, u"K"_s, "v")));
    const auto job = fixture.claimed(agent);
    QCOMPARE(
        fixture.exchange.post(JobFixture::asAgent(other), plain(request, u"K"_s, "v")).error().code,
        ErrorCode::NotFound);
    PostedWrap stale = plain(request, u"K"_s, "v");
    stale.claimId = QUuid::createUuid();
    QCOMPARE(fixture.exchange.post(JobFixture::asAgent(agent), stale).error().code,
             ErrorCode::ClaimLost);
    QVERIFY(fixture.queue.complete(JobFixture::asAgent(agent), job.id, {.succeeded = true}));
    QCOMPARE(
        fixture.exchange.post(JobFixture::asAgent(agent), plain(request, u"K"_s, "v")).error().code,
        ErrorCode::WrongState);
    QCOMPARE(fixture.count("secret_wraps"), 0);
}

QTEST_GUILESS_MAIN(TestWrapExchange)
#include "tst_wrap_exchange.moc"
