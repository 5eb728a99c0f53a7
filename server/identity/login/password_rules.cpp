#include "server/identity/login/password_rules.h"

#include <algorithm>
#include <cstddef>
#include <span>
#include <vector>
#include <zxcvbn.h>

#include <QByteArrayList>
#include <QRegularExpression>

using namespace Qt::StringLiterals;

namespace sb::domain {

namespace {

constexpr std::ptrdiff_t minPasswordCharacters = 12;
constexpr std::size_t maxPasswordBytes = 1024;
/// zxcvbn's worst case grows with about the fifth power of the length: “1212…” takes 7 ms at 32
/// bytes, but almost 2 seconds at 100.
constexpr std::size_t maxRatedBytes = 32;
/// 100 million guesses, which is a score of 3 on zxcvbn's scale of 0 to 4.
constexpr double minEntropyBits = 26.6;

bool isContinuationByte(unsigned char byte)
{
    return (byte & 0xC0U) == 0x80U;
}

unsigned char lowerAscii(unsigned char byte)
{
    return byte >= 'A' && byte <= 'Z' ? static_cast<unsigned char>(byte + ('a' - 'A')) : byte;
}

/// Compares byte by byte to avoid a copy of the password.
bool equalsIgnoringAsciiCase(std::span<const unsigned char> password, const QByteArray &text)
{
    return std::equal(password.begin(), password.end(), text.begin(), text.end(),
                      [](unsigned char left, char right) {
                          return lowerAscii(left) == lowerAscii(static_cast<unsigned char>(right));
                      });
}

/// Words that an attacker would try first for this account.
QByteArrayList obviousWords(const QString &email)
{
    static const QRegularExpression separator(u"[@._+-]"_s);
    QByteArrayList words{email.toUtf8(), email.section(u'@', 0, 0).toUtf8(), "secret", "broker"};
    for (const QString &part : email.split(separator, Qt::SkipEmptyParts))
        words.append(part.toUtf8());
    return words;
}

bool isEasyToGuess(std::span<const unsigned char> password, const QString &email)
{
    // Strip NUL bytes, because zxcvbn takes a C string and would ignore everything after the first
    // one.
    core::SecretBytes rated(maxRatedBytes + 1);
    const auto prefix = password.first(std::min(password.size(), maxRatedBytes));
    std::remove_copy(prefix.begin(), prefix.end(), rated.data(), 0);

    const QByteArrayList words = obviousWords(email);
    std::vector<const char *> dictionary;
    for (const QByteArray &word : words)
        dictionary.push_back(word.constData());
    dictionary.push_back(nullptr);
    return ZxcvbnMatch(rated.view().data(), dictionary.data(), nullptr) < minEntropyBits;
}

} // namespace

core::Result<void> checkPassword(const core::SecretBytes &password, const QString &email,
                                 const QString &pointer)
{
    const auto refuse = [&](const QString &why) {
        return core::failure(core::ErrorCode::InvalidValue, why, pointer);
    };
    const std::span<const unsigned char> bytes = password.span();
    if (bytes.size() > maxPasswordBytes)
        return refuse(u"must be at most 1,024 bytes"_s);
    const auto continuation = std::count_if(bytes.begin(), bytes.end(), isContinuationByte);
    if (std::ptrdiff_t(bytes.size()) - continuation < minPasswordCharacters)
        return refuse(u"must be at least 12 characters"_s);
    if (equalsIgnoringAsciiCase(bytes, email.toUtf8()))
        return refuse(u"must not be the same as the email address"_s);
    if (isEasyToGuess(bytes, email))
        return refuse(
            u"is too easy to guess. Try several unrelated words, or use a password manager"_s);
    return {};
}

} // namespace sb::domain
