#include "shared/checks/pem_blocks.h"

#include "shared/core/base64_text.h"

#include <algorithm>
#include <chrono>
#include <ctime>
#include <memory>
#include <openssl/err.h>
#include <openssl/x509v3.h>
#include <string_view>

#include <QScopeGuard>

namespace sb::checks {

namespace {

constexpr auto notFound = std::string_view::npos;
constexpr std::string_view beginOfBlock = "-----BEGIN ";
constexpr std::string_view beginOfCertificate = "-----BEGIN CERTIFICATE-----";
constexpr std::string_view dashes = "-----";
constexpr std::size_t maxCertificateBytes = 16 * 1024;

std::string_view charsOf(QByteArrayView text)
{
    return {text.data(), static_cast<std::size_t>(text.size())};
}

std::string_view withoutLeading(std::string_view text, std::string_view characters)
{
    return text.substr(std::min(text.size(), text.find_first_not_of(characters)));
}

void inspectLine(std::string_view line, CheckResult &result)
{
    line = withoutLeading(line, " \t\"'");
    // Detects two blocks on one line. `cat` joins them like this if the first file has no final
    // line break.
    if (line.starts_with("-----END ") && line.contains("----------BEGIN "))
        result.set(Trait::PemWithoutLineBreaks);
    if (!line.starts_with(beginOfBlock) || !line.contains("-----END "))
        return;
    const std::size_t endOfLabel = line.find(dashes, beginOfBlock.size());
    if (endOfLabel == notFound)
        return;
    const bool isEscaped = line.substr(endOfLabel + dashes.size()).starts_with('\\');
    result.set(isEscaped ? Trait::PemWithEscapedLineBreaks : Trait::PemWithoutLineBreaks);
}

/// Decodes the base64 between a block's first and last line.
std::optional<core::SecretBytes> decodeCertificate(std::string_view body)
{
    core::SecretBytes digits((maxCertificateBytes + 2) / 3 * 4);
    std::size_t count = 0;
    for (const char character : body) {
        if (character == '\n' || character == '\r' || character == ' ' || character == '\t')
            continue;
        if (count == digits.size())
            return std::nullopt;
        digits.data()[count++] = static_cast<unsigned char>(character);
    }
    auto der = core::bytesFromBase64(digits.view().substr(0, count));
    if (!der || der->isEmpty() || der->size() > maxCertificateBytes)
        return std::nullopt;
    return der;
}

std::optional<core::Timestamp> timestampOf(const ASN1_TIME *time)
{
    std::tm parts{};
    // Reject the year 0, because a Timestamp in that year can't be formatted.
    if (ASN1_TIME_to_tm(time, &parts) != 1 || parts.tm_year + 1900 < 1)
        return std::nullopt;
    const std::chrono::sys_days day =
        std::chrono::year(parts.tm_year + 1900) / (parts.tm_mon + 1) / parts.tm_mday;
    const std::chrono::seconds sinceEpoch =
        day.time_since_epoch() + std::chrono::hours(parts.tm_hour) +
        std::chrono::minutes(parts.tm_min) + std::chrono::seconds(parts.tm_sec);
    return core::Timestamp::fromSeconds(sinceEpoch.count());
}

} // namespace

void inspectPemLines(QByteArrayView text, CheckResult &result)
{
    std::string_view rest = charsOf(text);
    while (!rest.empty()) {
        const std::size_t end = std::min(rest.size(), rest.find('\n'));
        inspectLine(rest.substr(0, end), result);
        rest.remove_prefix(std::min(rest.size(), end + 1));
    }
}

void inspectCertificate(QByteArrayView text, CheckResult &result)
{
    const std::size_t start = charsOf(text).find(beginOfCertificate);
    if (start == notFound)
        return;
    const std::string_view rest = charsOf(text).substr(start + beginOfCertificate.size());
    const std::size_t end = rest.find("-----END CERTIFICATE-----");
    const auto der = end == notFound ? std::nullopt : decodeCertificate(rest.substr(0, end));
    if (!der)
        return;
    // Errors left in the thread's queue would be blamed on its next TLS call.
    const auto clearErrors = qScopeGuard(ERR_clear_error);
    const unsigned char *bytes = der->data();
    const std::unique_ptr<X509, decltype(&X509_free)> certificate(
        d2i_X509(nullptr, &bytes, static_cast<long>(der->size())), X509_free);
    if (!certificate)
        return;
    if (rest.find(beginOfCertificate, end) != notFound && X509_check_ca(certificate.get()) != 0)
        return;
    const auto notBefore = timestampOf(X509_get0_notBefore(certificate.get()));
    const auto notAfter = timestampOf(X509_get0_notAfter(certificate.get()));
    if (!notBefore || !notAfter)
        return;
    result.set(Trait::Certificate);
    result.notBefore = *notBefore;
    result.notAfter = *notAfter;
}

} // namespace sb::checks
