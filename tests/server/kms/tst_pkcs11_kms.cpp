// An HSM with a PKCS#11 module as key service. SoftHSM2 replaces the HSM.
#include "server/kms/pkcs11_kms.h"
#include "tests/support/fakes/soft_hsm.h"

#include <atomic>
#include <dlfcn.h>
#include <thread>

#include <QDir>
#include <QElapsedTimer>
#include <QTest>

using namespace Qt::StringLiterals;
using namespace std::chrono_literals;
using namespace sb;
using core::ErrorCode;
using test::SoftHsm;

namespace {

/// For tests that are not about time. A busy machine may need seconds for a call.
constexpr kms::CallTimes patient{.deadline = test::deadlineTime};

qsizetype threadCount()
{
    return QDir(u"/proc/self/task"_s).entryList(QDir::Dirs | QDir::NoDotAndDotDot).size();
}

} // namespace

class TestPkcs11Kms : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void initTestCase();
    void init();
    void wrapsAndUnwraps();
    void eachWrapUsesUniqueIv();
    void worksWithCloudHsmRestrictions();
    void worksWithWriteProtectedToken();
    void tamperedWrappedKeyIsRejected();
    void decryptUsesStoredKeyIdAfterRotation();
    void keyIdOfAnotherTokenIsRejected();
    void wrongModuleTokenPinOrKeyReportsUnavailable_data();
    void wrongModuleTokenPinOrKeyReportsUnavailable();
    void concurrentCallsSucceed();
    void recoversAfterTokenIsRemovedAndRestored();
    void finalizedModuleIsReinitialized();
    void wrongPinIsNotRetried();
    void checkPinFailsForWrongPinButNotMissingToken();
    void checkPinWaitsForSlowFirstLogin_data();
    void checkPinWaitsForSlowFirstLogin();
    void recoversFromAMalformedResponse();
    void callsToHangingModuleTimeOut();
    void hungCallsDoNotBlockLaterCalls();
    void hangingModuleDoesNotBlockDestructor();

private:
    [[nodiscard]] config::Pkcs11Settings settings() const;

    SoftHsm m_hsm;
    crypto::SystemRandom m_random;
    qsizetype m_ownThreads = 0;
};

void TestPkcs11Kms::initTestCase()
{
    m_hsm.importKey(u"wrap-2"_s, u"A2"_s);
    m_hsm.importKey(u"short"_s, u"A3"_s, 16);
    m_ownThreads = threadCount();
}

/// The last call that an earlier test has given up finalises the library for the whole process.
void TestPkcs11Kms::init()
{
    QTRY_VERIFY(threadCount() <= m_ownThreads);
}

config::Pkcs11Settings TestPkcs11Kms::settings() const
{
    config::Pkcs11Settings good = m_hsm.settings();
    good.module = SoftHsm::goodModule();
    return good;
}

void TestPkcs11Kms::wrapsAndUnwraps()
{
    kms::Pkcs11Kms kms(settings(), m_random, patient);
    QCOMPARE(kms.currentKeyId(), u"pkcs11:broker/wrap-1"_s);
    const auto made = kms.generateDataKey();
    QVERIFY2(made, qPrintable(made ? QString() : made.error().internal));
    QCOMPARE(made->plaintext.size(), 32U);
    QCOMPARE(made->wrapped.size(), 60);
    QCOMPARE(made->keyId, kms.currentKeyId());
    const auto opened = kms.decryptDataKey(made->wrapped, made->keyId);
    QVERIFY(opened);
    QVERIFY(opened->equals(made->plaintext));
    // Another server with the same HSM can decrypt it too.
    kms::Pkcs11Kms second(settings(), m_random, patient);
    QVERIFY(second.decryptDataKey(made->wrapped, made->keyId));
}

void TestPkcs11Kms::eachWrapUsesUniqueIv()
{
    kms::Pkcs11Kms kms(settings(), m_random, patient);
    QSet<QByteArray> ivs;
    for (int i = 0; i < 50; ++i)
        ivs.insert(kms.generateDataKey()->wrapped.first(12));
    QCOMPARE(ivs.size(), 50);
}

/// AWS CloudHSM has no read-only sessions, and accepts only IVs that it creates. Any HSM with the
/// key can decrypt the result.
void TestPkcs11Kms::worksWithCloudHsmRestrictions()
{
    m_hsm.become(SoftHsm::Mood::Cloud);
    kms::Pkcs11Kms kms(m_hsm.settings(), m_random, patient);
    QSet<QByteArray> ivs;
    for (int i = 0; i < 5; ++i) {
        const auto made = kms.generateDataKey();
        QVERIFY2(made, qPrintable(made ? QString() : made.error().internal));
        ivs.insert(made->wrapped.first(12));
        QVERIFY(kms.decryptDataKey(made->wrapped, made->keyId)->equals(made->plaintext));
        kms::Pkcs11Kms other(settings(), m_random, patient);
        QVERIFY(other.decryptDataKey(made->wrapped, made->keyId)->equals(made->plaintext));
    }
    QCOMPARE(ivs.size(), 5);
    m_hsm.become(SoftHsm::Mood::Well);
}

void TestPkcs11Kms::worksWithWriteProtectedToken()
{
    m_hsm.become(SoftHsm::Mood::WriteProtected);
    kms::Pkcs11Kms kms(m_hsm.settings(), m_random, patient);
    const auto made = kms.generateDataKey();
    m_hsm.become(SoftHsm::Mood::Well);
    QVERIFY2(made, qPrintable(made ? QString() : made.error().internal));
}

void TestPkcs11Kms::tamperedWrappedKeyIsRejected()
{
    kms::Pkcs11Kms kms(settings(), m_random, patient);
    const auto made = kms.generateDataKey();
    QVERIFY(made);
    for (const qsizetype at : {0, 11, 12, 43, 44, 59}) {
        QByteArray changed = made->wrapped;
        changed[at] = static_cast<char>(changed[at] ^ 1);
        QCOMPARE(kms.decryptDataKey(changed, made->keyId).error().code, ErrorCode::InvalidValue);
    }
    for (const QByteArray &cut : {QByteArray(), made->wrapped.chopped(1), made->wrapped + 'x'})
        QCOMPARE(kms.decryptDataKey(cut, made->keyId).error().code, ErrorCode::InvalidValue);
    // A failed call does not break the session.
    QVERIFY(kms.decryptDataKey(made->wrapped, made->keyId));
}

void TestPkcs11Kms::decryptUsesStoredKeyIdAfterRotation()
{
    kms::Pkcs11Kms before(settings(), m_random, patient);
    const auto made = before.generateDataKey();
    config::Pkcs11Settings rotated = settings();
    rotated.keyLabel = u"wrap-2"_s;
    kms::Pkcs11Kms after(std::move(rotated), m_random, patient);
    QVERIFY(after.decryptDataKey(made->wrapped, made->keyId));
    QCOMPARE(after.decryptDataKey(made->wrapped, after.currentKeyId()).error().code,
             ErrorCode::InvalidValue);
}

void TestPkcs11Kms::keyIdOfAnotherTokenIsRejected()
{
    kms::Pkcs11Kms kms(settings(), m_random, patient);
    const auto made = kms.generateDataKey();
    for (const QString &id : {u""_s, u"local:x"_s, u"pkcs11:other/wrap-1"_s, u"pkcs11:broker"_s})
        QCOMPARE(kms.decryptDataKey(made->wrapped, id).error().code, ErrorCode::InvalidValue);
    QCOMPARE(kms.decryptDataKey(made->wrapped, u"pkcs11:broker/none"_s).error().code,
             ErrorCode::Unavailable);
}

void TestPkcs11Kms::wrongModuleTokenPinOrKeyReportsUnavailable_data()
{
    QTest::addColumn<QString>("module");
    QTest::addColumn<QString>("token");
    QTest::addColumn<QByteArray>("pin");
    QTest::addColumn<QString>("key");
    QTest::newRow("module") << u"/nowhere.so"_s << u"broker"_s << "1234"_ba << u"wrap-1"_s;
    QTest::newRow("no module") << u"/lib/x86_64-linux-gnu/libc.so.6"_s << u"broker"_s << "1234"_ba
                               << u"wrap-1"_s;
    QTest::newRow("token") << SoftHsm::goodModule() << u"other"_s << "1234"_ba << u"wrap-1"_s;
    QTest::newRow("pin") << SoftHsm::goodModule() << u"broker"_s << "4321"_ba << u"wrap-1"_s;
    QTest::newRow("key") << SoftHsm::goodModule() << u"broker"_s << "1234"_ba << u"wrap-9"_s;
    QTest::newRow("short key") << SoftHsm::goodModule() << u"broker"_s << "1234"_ba << u"short"_s;
}

void TestPkcs11Kms::wrongModuleTokenPinOrKeyReportsUnavailable()
{
    QFETCH(QString, module);
    QFETCH(QString, token);
    QFETCH(QByteArray, pin);
    QFETCH(QString, key);
    kms::Pkcs11Kms kms({.module = module,
                        .tokenLabel = token,
                        .pin = core::SecretBytes::copyOf(pin.toStdString()),
                        .keyLabel = key},
                       m_random, patient);
    const auto made = kms.generateDataKey();
    QVERIFY(!made);
    QCOMPARE(made.error().code, ErrorCode::Unavailable);
    QVERIFY(!made.error().internal.contains(QString::fromLatin1(pin)));
}

void TestPkcs11Kms::concurrentCallsSucceed()
{
    kms::Pkcs11Kms kms(settings(), m_random, patient);
    std::atomic<int> good = 0;
    {
        std::vector<std::jthread> threads;
        for (int i = 0; i < 8; ++i)
            threads.emplace_back([&] {
                for (int round = 0; round < 20; ++round) {
                    const auto made = kms.generateDataKey();
                    const auto opened = made ? kms.decryptDataKey(made->wrapped, made->keyId)
                                             : core::Result<core::SecretBytes>(core::failure(made));
                    good += opened && opened->equals(made->plaintext) ? 1 : 0;
                }
            });
    }
    QCOMPARE(good.load(), 160);
}

/// Simulates an HSM without power by moving its files away for a while.
void TestPkcs11Kms::recoversAfterTokenIsRemovedAndRestored()
{
    kms::Pkcs11Kms kms(settings(), m_random, patient);
    const auto made = kms.generateDataKey();
    QVERIFY(made);
    const QTemporaryDir elsewhere;
    QDir token(m_hsm.directory());
    const QStringList parts = token.entryList(QDir::Dirs | QDir::NoDotAndDotDot);
    QVERIFY(!parts.isEmpty());
    const auto move = [&](const QString &from, const QString &to) {
        for (const QString &part : parts)
            QVERIFY(QDir().rename(from + u'/' + part, to + u'/' + part));
    };
    move(m_hsm.directory(), elsewhere.path());
    for (int call = 0; call < 3; ++call)
        QCOMPARE(kms.generateDataKey().error().code, ErrorCode::Unavailable);
    QCOMPARE(kms.decryptDataKey(made->wrapped, made->keyId).error().code, ErrorCode::Unavailable);
    move(elsewhere.path(), m_hsm.directory());
    const auto opened = kms.decryptDataKey(made->wrapped, made->keyId);
    QVERIFY2(opened, qPrintable(opened ? QString() : opened.error().internal));
    QVERIFY(opened->equals(made->plaintext));
}

/// Some modules need a new C_Initialize after they lose their HSM.
void TestPkcs11Kms::finalizedModuleIsReinitialized()
{
    kms::Pkcs11Kms kms(settings(), m_random, patient);
    const auto made = kms.generateDataKey();
    QVERIFY(made);
    void *module = ::dlopen(SoftHsm::goodModule().toUtf8().constData(), RTLD_NOW);
    QVERIFY(module);
    const auto end = reinterpret_cast<unsigned long (*)(void *)>(::dlsym(module, "C_Finalize"));
    QCOMPARE(end(nullptr), 0UL);
    std::atomic<int> good = 0;
    {
        std::vector<std::jthread> threads;
        for (int i = 0; i < 8; ++i)
            threads.emplace_back(
                [&] { good += kms.decryptDataKey(made->wrapped, made->keyId) ? 1 : 0; });
    }
    ::dlclose(module);
    QCOMPARE(good.load(), 8);
}

void TestPkcs11Kms::wrongPinIsNotRetried()
{
    config::Pkcs11Settings wrong = settings();
    wrong.pin = core::SecretBytes::copyOf("4321");
    kms::Pkcs11Kms kms(std::move(wrong), m_random, patient);
    QVERIFY(kms.generateDataKey().error().internal.contains(u"C_Login"_s));
    QVERIFY(kms.generateDataKey().error().internal.contains(u"will not be retried"_s));
}

/// At its start the server treats only a wrong PIN as final. Other errors may go away.
void TestPkcs11Kms::checkPinFailsForWrongPinButNotMissingToken()
{
    config::Pkcs11Settings wrong = settings();
    wrong.pin = core::SecretBytes::copyOf("4321");
    kms::Pkcs11Kms refused(std::move(wrong), m_random, patient);
    QCOMPARE(refused.checkPin().error().code, ErrorCode::Forbidden);
    QVERIFY(refused.generateDataKey().error().internal.contains(u"will not be retried"_s));
    QVERIFY(kms::Pkcs11Kms(settings(), m_random).checkPin());
    config::Pkcs11Settings elsewhere = settings();
    elsewhere.tokenLabel = u"other"_s;
    QVERIFY(kms::Pkcs11Kms(std::move(elsewhere), m_random).checkPin());
}

void TestPkcs11Kms::checkPinWaitsForSlowFirstLogin_data()
{
    QTest::addColumn<QByteArray>("pin");
    QTest::addColumn<bool>("isRight");
    QTest::newRow("right") << "1234"_ba << true;
    QTest::newRow("wrong") << "4321"_ba << false;
}

/// The first login after an HSM is switched on can take longer than the deadline of a call.
void TestPkcs11Kms::checkPinWaitsForSlowFirstLogin()
{
    QFETCH(QByteArray, pin);
    QFETCH(bool, isRight);
    config::Pkcs11Settings given = m_hsm.settings();
    given.pin = core::SecretBytes::copyOf(pin.toStdString());
    kms::Pkcs11Kms kms(std::move(given), m_random, {.deadline = 500ms, .rest = 1h});
    m_hsm.become(SoftHsm::Mood::Hangs);
    {
        const std::jthread awakening([&] {
            std::this_thread::sleep_for(1s);
            m_hsm.become(SoftHsm::Mood::Well);
        });
        const auto checked = kms.checkPin();
        QCOMPARE(checked.has_value(), isRight);
        QVERIFY(isRight || checked.error().code == ErrorCode::Forbidden);
    }
    if (isRight)
        QTRY_VERIFY(kms.generateDataKey());
    else
        QVERIFY(!kms.generateDataKey());
}

void TestPkcs11Kms::recoversFromAMalformedResponse()
{
    kms::Pkcs11Kms kms(m_hsm.settings(), m_random, patient);
    m_hsm.become(SoftHsm::Mood::Malformed);
    const auto refused = kms.generateDataKey();
    m_hsm.become(SoftHsm::Mood::Well);
    QVERIFY(!refused);
    QCOMPARE(refused.error().code, ErrorCode::Unavailable);
    QVERIFY(kms.generateDataKey());
}

/// Every caller gets an answer in time. After the first timeout, calls fail fast until the module
/// answers again.
void TestPkcs11Kms::callsToHangingModuleTimeOut()
{
    // A call that comes back late ends the rest.
    kms::Pkcs11Kms kms(m_hsm.settings(), m_random, {.deadline = 1s, .rest = 1h});
    auto made = kms.generateDataKey();
    QTRY_VERIFY(made || (made = kms.generateDataKey()));
    m_hsm.become(SoftHsm::Mood::Hangs);
    // If so many calls took their second one after the other, they would miss the deadline.
    constexpr int calls = test::deadlineMs / 1000 + 1;
    QElapsedTimer timer;
    timer.start();
    std::atomic<int> refused = 0;
    {
        std::vector<std::jthread> callers;
        for (int i = 0; i < calls; ++i)
            callers.emplace_back([&] {
                const auto opened = kms.decryptDataKey(made->wrapped, made->keyId);
                refused += !opened && opened.error().code == ErrorCode::Unavailable ? 1 : 0;
            });
    }
    QCOMPARE(refused.load(), calls);
    QVERIFY(timer.elapsed() >= 1'000);
    for (int i = 0; i < calls; ++i)
        QVERIFY(!kms.generateDataKey());
    QVERIFY(!timer.hasExpired(test::deadlineMs));
    m_hsm.become(SoftHsm::Mood::Well);
    QTRY_VERIFY(kms.decryptDataKey(made->wrapped, made->keyId));
}

/// Calls that hang in the module must not block new calls, whatever their number.
void TestPkcs11Kms::hungCallsDoNotBlockLaterCalls()
{
    kms::Pkcs11Kms kms(m_hsm.settings(), m_random, {.deadline = 1s, .rest = 1ms});
    m_hsm.become(SoftHsm::Mood::Hangs);
    std::atomic<int> refused = 0;
    {
        std::vector<std::jthread> callers;
        for (int i = 0; i < 40; ++i)
            callers.emplace_back([&] { refused += kms.generateDataKey() ? 0 : 1; });
    }
    QCOMPARE(refused.load(), 40);
    m_hsm.become(SoftHsm::Mood::Forgetful);
    QTRY_VERIFY(kms.generateDataKey());
    // The hanging calls return now. They must not finalise the module while other calls use it.
    m_hsm.become(SoftHsm::Mood::Well);
    QElapsedTimer timer;
    timer.start();
    while (timer.elapsed() < 500) {
        const auto made = kms.generateDataKey();
        // On a busy machine a call can miss its deadline.
        const bool isLate = !made && made.error().internal.contains("return"_L1);
        QVERIFY2(made || isLate, qPrintable(made ? QString() : made.error().internal));
    }
}

void TestPkcs11Kms::hangingModuleDoesNotBlockDestructor()
{
    {
        kms::Pkcs11Kms kms(m_hsm.settings(), m_random, {.deadline = 1s, .rest = 100ms});
        QTRY_VERIFY(kms.generateDataKey());
        m_hsm.become(SoftHsm::Mood::Hangs);
        QVERIFY(!kms.generateDataKey());
        // If the module doesn't respond, the PIN does not count as correct.
        kms::Pkcs11Kms silent(m_hsm.settings(), m_random, {.deadline = 1s});
        const auto timedOut = silent.checkPin(100ms);
        QVERIFY(!timedOut);
        QCOMPARE(timedOut.error().code, ErrorCode::Unavailable);
    }
    // The module still hangs. Both destructors have returned, or this line would not be reached.
}

QTEST_GUILESS_MAIN(TestPkcs11Kms)
#include "tst_pkcs11_kms.moc"
