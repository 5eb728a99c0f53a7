#include "server/platform/crypto/password_hash.h"

#include "server/platform/crypto/unicode_form.h"

#include <array>
#include <new>
#include <sodium.h>
#include <stdexcept>

namespace sb::crypto {

using namespace Qt::StringLiterals;

namespace {

constexpr unsigned long long passes = 3;
constexpr std::size_t memoryBytes = 64ULL * 1024 * 1024;

/// The dummy hash for unknown accounts. Its salt and digest are random bytes, so no password is
/// known to match. It's a constant, because creating it at run time would make the first unknown
/// account slower than others.
const QByteArray dummyHash = "$argon2id$v=19$m=65536,t=3,p=1$cWGOnbrWkTkGv3z2gl6Uug"
                             "$uyF130W3YruguT4tOqURWzFg+wOfII1z7KNOXC3tZsY"_ba;

/// Initializes libsodium. Otherwise, it falls back to a slower implementation, which costs us time
/// but doesn't slow down an attacker.
void prepareSodium()
{
    if (sodium_init() < 0)
        throw std::runtime_error("libsodium cannot be initialised");
}

/// libsodium rejects a null pointer, even for an empty password.
const char *charactersOf(const core::SecretBytes &password)
{
    return password.isEmpty() ? "" : password.view().data();
}

bool matches(const QByteArray &hash, const core::SecretBytes &password)
{
    return crypto_pwhash_str_verify(hash.constData(), charactersOf(password), password.size()) == 0;
}

} // namespace

QString hashPassword(const core::SecretBytes &typed)
{
    prepareSodium();
    const core::SecretBytes password = inForm(UnicodeForm::Composed, typed);
    std::array<char, crypto_pwhash_STRBYTES> text{};
    if (crypto_pwhash_str_alg(text.data(), charactersOf(password), password.size(), passes,
                              memoryBytes, crypto_pwhash_ALG_ARGON2ID13) != 0)
        throw std::bad_alloc();
    return QString::fromLatin1(text.data());
}

bool verifyPassword(const QString &hash, const core::SecretBytes &typed)
{
    prepareSodium();
    const QByteArray text = hash.isEmpty() ? dummyHash : hash.toLatin1();
    const core::SecretBytes password = inForm(UnicodeForm::Composed, typed);
    bool isRight = matches(text, password);
    // Also try the other Unicode form, because version 0.2.0 hashed passwords without normalizing
    // them.
    const core::SecretBytes other =
        typed.equals(password) ? inForm(UnicodeForm::Decomposed, typed) : typed.clone();
    if (!isRight && !other.equals(password))
        isRight = matches(text, other);
    return isRight && !hash.isEmpty();
}

} // namespace sb::crypto
