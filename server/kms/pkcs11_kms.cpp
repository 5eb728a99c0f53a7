#include "server/kms/pkcs11_kms.h"

#include "server/kms/pkcs11_module.h"
#include "server/kms/pkcs11_token.h"

#include <condition_variable>
#include <utility>

namespace sb::kms {

using namespace Qt::StringLiterals;
using core::ErrorCode;
using core::failure;
using core::Result;
using core::SecretBytes;
using crypto::DataKey;

namespace {

constexpr qsizetype ivBytes = 12;
constexpr qsizetype tagBytes = 16;
constexpr qsizetype wrappedBytes =
    ivBytes + static_cast<qsizetype>(crypto::dataKeyBytes) + tagBytes;

} // namespace

/// Opens the token when needed and closes it after an error. All methods may hang in the module.
class Pkcs11Kms::TokenKeeper
{
public:
    /// `closingTimeout` limits how long a call waits for other calls to finish using a faulty
    /// token.
    TokenKeeper(config::Pkcs11Settings settings, std::chrono::milliseconds closingTimeout)
        : m_settings(std::move(settings)), m_closingTimeout(closingTimeout),
          m_module(std::make_shared<Pkcs11Module>(m_settings.module))
    {}

    /// Replaces a keeper that has a hanging call, because that call may hold the old keeper's lock
    /// forever.
    explicit TokenKeeper(std::shared_ptr<TokenKeeper> before)
        : m_settings(before->m_settings.clone()), m_closingTimeout(before->m_closingTimeout),
          m_module(before->m_module), m_before(std::move(before))
    {}

    /// Returns the result of `use`. Retries once after a token error.
    template <typename Use>
    auto withToken(const QString &keyLabel, Use &&use)
        -> decltype(use(std::declval<Pkcs11Token &>()));
    /// Closes the token now, or when the last call that uses it finishes.
    void close();

private:
    [[nodiscard]] Result<Pkcs11Token *> enter();
    void leave(bool isFaulty);

    config::Pkcs11Settings m_settings;
    std::chrono::milliseconds m_closingTimeout;
    std::shared_ptr<Pkcs11Module> m_module;
    std::mutex m_mutex;
    /// The keeper that this one replaced. Releasing it may close a token, which can also hang, so
    /// that is left to the first call.
    std::shared_ptr<TokenKeeper> m_before;
    std::condition_variable m_closed;
    std::unique_ptr<Pkcs11Token> m_token;
    /// Number of calls that use the token.
    int m_users = 0;
    /// If true, the last call to finish closes the token.
    bool m_isFaulty = false;
};

Result<Pkcs11Token *> Pkcs11Kms::TokenKeeper::enter()
{
    std::unique_lock lock(m_mutex);
    m_before.reset();
    // A hanging call prevents a faulty token from being closed. If the wait times out, keep using
    // the token as it is.
    if (!m_closed.wait_for(lock, m_closingTimeout, [this] { return !m_isFaulty; }))
        m_isFaulty = false;
    if (!m_token) {
        auto opened = Pkcs11Token::open(m_settings, m_module);
        if (!opened)
            return failure(opened);
        m_token = std::move(*opened);
    }
    ++m_users;
    return m_token.get();
}

void Pkcs11Kms::TokenKeeper::leave(bool isFaulty)
{
    const std::lock_guard lock(m_mutex);
    m_isFaulty = m_isFaulty || isFaulty;
    if (--m_users > 0 || !m_isFaulty)
        return;
    m_token.reset();
    m_isFaulty = false;
    m_closed.notify_all();
}

void Pkcs11Kms::TokenKeeper::close()
{
    const std::lock_guard lock(m_mutex);
    m_before.reset();
    m_isFaulty = m_users > 0;
    if (!m_isFaulty)
        m_token.reset();
}

template <typename Use>
auto Pkcs11Kms::TokenKeeper::withToken(const QString &keyLabel, Use &&use)
    -> decltype(use(std::declval<Pkcs11Token &>()))
{
    for (bool isSecond = false;; isSecond = true) {
        const auto token = enter();
        if (!token)
            return failure(token);
        auto used = resultOrUnavailable([&] { return use(**token); });
        const ErrorCode fault = used ? ErrorCode::InvalidValue : used.error().code;
        // A missing key only indicates a faulty token if it's the configured key. Other keys come
        // from database rows, and may never have existed in this token.
        const bool isFaulty = fault == ErrorCode::Unavailable ||
                              (fault == ErrorCode::NotFound && keyLabel == m_settings.keyLabel);
        leave(isFaulty);
        if (!isFaulty || isSecond)
            return used;
    }
}

Pkcs11Kms::Pkcs11Kms(config::Pkcs11Settings settings, crypto::RandomSource &random, CallTimes times)
    : m_idPrefix(u"pkcs11:"_s + settings.tokenLabel + u'/'), m_keyLabel(settings.keyLabel),
      m_random(random),
      m_keeper(std::make_shared<TokenKeeper>(std::move(settings), times.deadline / 3)),
      m_calls(times)
{}

Pkcs11Kms::~Pkcs11Kms()
{
    // Closing the token calls the module, which may hang. If it does, we abandon the call.
    const auto closed = m_calls.run([keeper = m_keeper]() -> Result<void> {
        keeper->close();
        return {};
    });
    if (!closed)
        (void)unavailable(u"the token could not be closed: "_s + closed.error().message);
}

QString Pkcs11Kms::currentKeyId() const
{
    return m_idPrefix + m_keyLabel;
}

template <typename Use>
auto Pkcs11Kms::withToken(const QString &keyLabel, Use use)
    -> decltype(use(std::declval<Pkcs11Token &>()))
{
    std::shared_ptr<TokenKeeper> keeper;
    {
        const std::lock_guard lock(m_mutex);
        keeper = m_keeper;
    }
    const TokenKeeper *const own = keeper.get();
    const auto replace = [this, own] {
        const std::lock_guard lock(m_mutex);
        if (m_keeper.get() == own)
            m_keeper = std::make_shared<TokenKeeper>(std::move(m_keeper));
    };
    return m_calls.run([keeper = std::move(keeper), keyLabel,
                        use = std::move(use)] { return keeper->withToken(keyLabel, use); },
                       {.whenGivenUp = replace});
}

Result<void> Pkcs11Kms::checkPin(std::chrono::milliseconds timeout)
{
    return m_calls.run(
        [keeper = m_keeper, label = m_keyLabel]() -> Result<void> {
            auto loggedIn =
                keeper->withToken(label, [](Pkcs11Token &token) { return token.logIn(); });
            const bool isRefused = !loggedIn && loggedIn.error().code == ErrorCode::Forbidden;
            return isRefused ? loggedIn : Result<void>();
        },
        {.deadline = timeout});
}

Result<DataKey> Pkcs11Kms::generateDataKey()
{
    DataKey made{.plaintext = m_random.bytes(crypto::dataKeyBytes), .keyId = currentKeyId()};
    QByteArray iv(ivBytes, Qt::Uninitialized);
    m_random.fill(
        {reinterpret_cast<unsigned char *>(iv.data()), static_cast<std::size_t>(ivBytes)});
    auto sealed = withToken(m_keyLabel, [label = m_keyLabel, iv,
                                         plaintext = made.plaintext.clone()](Pkcs11Token &token) {
        return token.encrypt(label, iv, plaintext);
    });
    if (!sealed)
        return unavailable(sealed.error().message);
    made.wrapped = std::move(*sealed);
    if (made.wrapped.size() != wrappedBytes)
        return unavailable(u"the token returned an encrypted key of the wrong size"_s);
    return made;
}

Result<SecretBytes> Pkcs11Kms::decryptDataKey(const QByteArray &wrapped, const QString &keyId)
{
    if (!keyId.startsWith(m_idPrefix) || wrapped.size() != wrappedBytes)
        return notOurs();
    const QString label = keyId.sliced(m_idPrefix.size());
    auto plaintext = withToken(label, [label, wrapped](Pkcs11Token &token) {
        return token.decrypt(label, wrapped.first(ivBytes), wrapped.sliced(ivBytes));
    });
    if (!plaintext && plaintext.error().code == ErrorCode::InvalidValue)
        return notOurs();
    if (!plaintext)
        return unavailable(plaintext.error().message);
    if (plaintext->size() != crypto::dataKeyBytes)
        return notOurs();
    return std::move(*plaintext);
}

} // namespace sb::kms
