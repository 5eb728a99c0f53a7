#include "server/identity/second_factor/second_factor_rules.h"

#include <algorithm>
#include <string_view>

#include <QUrl>

namespace sb::domain {

namespace {

/// Crockford's base32. It omits I, L, O and U, which look like other characters.
constexpr std::string_view recoveryLetters = "0123456789ABCDEFGHJKMNPQRSTVWXYZ";
constexpr qsizetype appCodeSize = 6;
constexpr qsizetype recoveryCodeSize = 16;
constexpr qsizetype recoveryGroup = 4;

/// Returns the canonical form of a typed character, or NUL if it can't occur in a code.
char codeLetter(QChar typed)
{
    // This also accepts digits from other scripts.
    if (const int digit = typed.digitValue(); digit >= 0)
        return static_cast<char>('0' + digit);
    const char letter = typed.toUpper().toLatin1();
    if (letter == 'O')
        return '0';
    if (letter == 'I' || letter == 'L')
        return '1';
    return recoveryLetters.contains(letter) ? letter : '\0';
}

bool isSeparator(QChar typed)
{
    return typed.isSpace() || typed.category() == QChar::Punctuation_Dash;
}

} // namespace

std::optional<SecondFactorCode> secondFactorCodeFrom(const core::SecretBytes &typed)
{
    QString text = core::toText(typed);
    QByteArray letters;
    letters.reserve(text.size());
    bool isNumber = true;
    bool isCode = true;
    for (const QChar each : std::as_const(text)) {
        if (isSeparator(each))
            continue;
        const char letter = codeLetter(each);
        isCode = isCode && letter != '\0';
        isNumber = isNumber && each.digitValue() >= 0;
        letters += letter;
    }
    core::wipe(text);
    const bool isApp = isNumber && letters.size() == appCodeSize;
    const bool isRecovery = letters.size() == recoveryCodeSize;
    auto code = core::SecretBytes::takeFrom(letters);
    if (!isCode || (!isApp && !isRecovery))
        return std::nullopt;
    return SecondFactorCode{.isRecovery = isRecovery, .text = std::move(code)};
}

core::SecretBytes recoveryCodeOf(std::span<const unsigned char> random)
{
    constexpr unsigned bitsPerLetter = 5;
    constexpr unsigned bitsPerByte = 8;
    QByteArray text;
    text.reserve(recoveryCodeSize + recoveryCodeSize / recoveryGroup);
    unsigned bits = 0;
    unsigned held = 0;
    int letters = 0;
    for (const unsigned char byte : random) {
        bits = (bits << bitsPerByte) | byte;
        held += bitsPerByte;
        while (held >= bitsPerLetter) {
            held -= bitsPerLetter;
            if (letters > 0 && letters % recoveryGroup == 0)
                text += '-';
            text += recoveryLetters[(bits >> held) & 31U];
            ++letters;
        }
    }
    return core::SecretBytes::takeFrom(text);
}

core::SecretBytes otpauthUrl(const QString &issuer, const QString &email,
                             const core::SecretBytes &secretText)
{
    const QByteArray label = QUrl::toPercentEncoding(issuer) + ':' + QUrl::toPercentEncoding(email);
    const QByteArray query = "&issuer=" + QUrl::toPercentEncoding(issuer);
    const QByteArray start = "otpauth://totp/" + label + "?secret=";
    QByteArray url;
    url.reserve(start.size() + query.size() + static_cast<qsizetype>(secretText.size()));
    url += start;
    url += core::viewOf(secretText);
    url += query;
    return core::SecretBytes::takeFrom(url);
}

} // namespace sb::domain
