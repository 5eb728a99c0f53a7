// Turns the result of the value checks into findings that people can read.
#include "shared/checks/pem_blocks.h"
#include "shared/checks/value_checks.h"
#include "shared/core/timestamp_text.h"

#include <algorithm>
#include <array>

namespace sb::checks {

using namespace Qt::StringLiterals;

namespace {

constexpr QStringView problemLevel = u"warning";
constexpr QStringView infoLevel = u"info";

struct TraitText
{
    Trait trait;
    QStringView code;
    QStringView level;
    QStringView text;
};

constexpr auto traitTexts = std::to_array<TraitText>({
    {Trait::Empty, u"empty", problemLevel, u"empty"},
    {Trait::Utf16, u"utf16", problemLevel, u"UTF-16, as written by PowerShell"},
    {Trait::Placeholder, u"placeholder", problemLevel, u"looks like a placeholder"},
    {Trait::MalformedJson, u"malformed_json", problemLevel,
     u"looks like JSON but cannot be parsed"},
    {Trait::PemWithoutLineBreaks, u"pem_missing_line_breaks", problemLevel,
     u"PEM block is missing line breaks"},
    {Trait::PemWithEscapedLineBreaks, u"pem_escaped_line_breaks", problemLevel,
     u"PEM block has “\\n” instead of line breaks"},
    {Trait::PemCutOff, u"pem_cut_off", problemLevel, u"PEM block is cut off"},
    {Trait::PemUnreadable, u"pem_unreadable", problemLevel, u"PEM block cannot be read"},
    {Trait::KeyMismatch, u"key_mismatch", problemLevel,
     u"private key does not match the certificate"},
    {Trait::KeyMismatchInChange, u"key_mismatch", problemLevel,
     u"private key does not match the certificate in this change"},
    {Trait::LeadingLineBreak, u"leading_line_break", problemLevel, u"starts with a line break"},
    {Trait::TrailingLineBreak, u"trailing_line_break", problemLevel, u"ends with a line break"},
    {Trait::OuterSpace, u"outer_space", problemLevel, u"starts or ends with a space"},
    {Trait::InvisibleCharacters, u"invisible_characters", problemLevel,
     u"contains invisible characters"},
    {Trait::Quotes, u"quoted", problemLevel, u"is wrapped in quotes"},
    {Trait::ByteOrderMark, u"byte_order_mark", problemLevel, u"starts with a byte order mark"},
    {Trait::PemPartlyChecked, u"pem_not_checked", infoLevel, u"PEM block could not be checked"},
    {Trait::Binary, u"binary", infoLevel, u"binary"},
    {Trait::WindowsLineEndings, u"windows_line_endings", infoLevel, u"has Windows line endings"},
});

api::ValueFinding certificateFinding(const QString &keyName, const CheckResult &result,
                                     core::Timestamp now)
{
    // Allow for clock skew, because a newly issued certificate can start slightly ahead of our
    // clock.
    constexpr std::int64_t clockSkewSeconds = 300;
    constexpr std::int64_t soonSeconds = 14 * 24 * 3600;
    const auto finding = [&](const QString &code, QStringView level, const QString &text,
                             core::Timestamp date) {
        return api::ValueFinding{
            .keyName = keyName,
            .code = code,
            .level = level.toString(),
            .text = text.arg(QString::fromLatin1(core::toTextTs(date)).section(u'T', 0, 0))};
    };
    const QString subject =
        result.has(Trait::CaExpiresFirst) ? u"CA certificate in the chain"_s : u"certificate"_s;
    if (now > result.notAfter)
        return finding(u"certificate_expired"_s, problemLevel, subject + u" expired on %1"_s,
                       result.notAfter);
    if (now.plusSeconds(clockSkewSeconds) < result.notBefore)
        return finding(u"certificate_not_yet_valid"_s, problemLevel,
                       u"certificate is not valid until %1"_s, result.notBefore);
    // Warn only in the last third of the validity period. Otherwise, short-lived certificates would
    // always be reported.
    const std::int64_t left = result.notAfter.seconds() - now.seconds();
    if (left < soonSeconds && 3 * left < result.notAfter.seconds() - result.notBefore.seconds())
        return finding(u"certificate_expires_soon"_s, problemLevel,
                       subject + u" expires soon, on %1"_s, result.notAfter);
    return finding(u"certificate_expiry"_s, infoLevel, subject + u" expires on %1"_s,
                   result.notAfter);
}

} // namespace

std::vector<api::ValueFinding> findingsOf(const QString &keyName, const CheckResult &result,
                                          core::Timestamp now)
{
    std::vector<api::ValueFinding> findings;
    if (result.has(Trait::Certificate)) {
        // An expiry date suggests that the value works, so show it only if every block loaded.
        const bool loads = !result.has(Trait::PemCutOff) && !result.has(Trait::PemUnreadable) &&
                           !result.has(Trait::PemPartlyChecked) && !result.has(Trait::KeyMismatch);
        if (auto dates = certificateFinding(keyName, result, now); loads || dates.isProblem())
            findings.push_back(std::move(dates));
    }
    for (const TraitText &one : traitTexts) {
        if (result.has(one.trait))
            findings.push_back({.keyName = keyName,
                                .code = one.code.toString(),
                                .level = one.level.toString(),
                                .text = one.text.toString()});
    }
    std::ranges::stable_partition(findings, &api::ValueFinding::isProblem);
    return findings;
}

api::ValueFinding mismatchedKeyFinding(const QString &keyName)
{
    CheckResult result;
    result.set(Trait::KeyMismatchInChange);
    return findingsOf(keyName, result, {}).front();
}

} // namespace sb::checks
