#include "tests/support/programs/cheap_password_hash.h"

#include <array>
#include <sodium.h>

namespace sb::test {

QByteArray cheapPasswordHash(const QByteArray &password)
{
    std::array<char, crypto_pwhash_STRBYTES> text{};
    if (sodium_init() < 0 || crypto_pwhash_str_alg(text.data(), password.constData(),
                                                   static_cast<unsigned long long>(password.size()),
                                                   crypto_pwhash_argon2id_OPSLIMIT_MIN,
                                                   crypto_pwhash_argon2id_MEMLIMIT_MIN,
                                                   crypto_pwhash_ALG_ARGON2ID13) != 0)
        qFatal("no hash of a password");
    return {text.data()};
}

} // namespace sb::test
