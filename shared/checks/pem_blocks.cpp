#include "shared/checks/pem_blocks.h"

#include "shared/checks/pem_contents.h"
#include "shared/codec/value_hints.h"

#include <algorithm>
#include <array>
#include <string_view>

namespace sb::checks {

namespace {

constexpr auto notFound = std::string_view::npos;
constexpr std::string_view beginOfBlock = "-----BEGIN ";
constexpr std::string_view dashes = "-----";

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

/// Removes the first line from `rest`, and returns it with its line break.
std::string_view takeLine(std::string_view &rest)
{
    const std::size_t end = rest.find('\n');
    const std::string_view line = rest.substr(0, end == notFound ? end : end + 1);
    rest.remove_prefix(line.size());
    return line;
}

/// Other formats use the same markers around something that isn't PEM, such as PGP and OpenVPN.
bool hasOpenSslLabel(std::string_view marker)
{
    constexpr auto labels = std::to_array<std::string_view>(
        {"CERTIFICATE", "PRIVATE KEY", "PUBLIC KEY", "PARAMETERS", "X509 CRL", "PKCS7"});
    return !marker.contains(" PGP ") &&
           std::ranges::any_of(labels, [&](auto label) { return marker.contains(label); });
}

/// Also recognizes a marker that is indented, lacks hyphens or has typographic dashes.
bool isMarker(std::string_view line, std::string_view word)
{
    line = withoutLeading(line, " \t");
    const std::string_view rest = withoutLeading(line, "-–—");
    return rest.size() < line.size() && rest.starts_with(word) &&
           (line.starts_with(dashes) || hasOpenSslLabel(rest));
}

struct PemLayout
{
    /// The blocks that OpenSSL should be able to read.
    std::vector<std::string_view> blocks = {};
    bool isCutOff = false;
};

/// Returns no blocks for a configuration file, whose syntax decides what its blocks really contain.
PemLayout layoutOf(std::string_view rest)
{
    PemLayout layout;
    std::string_view begin;
    bool hasOtherText = false;
    while (!rest.empty()) {
        const std::string_view line = takeLine(rest);
        if (isMarker(line, "BEGIN ")) {
            if (hasOtherText && (line.starts_with(' ') || line.starts_with('\t')))
                return {};
            layout.isCutOff |= !begin.empty();
            // This is the only marker that has no END line (RFC 9580).
            begin = line.contains("PGP SIGNED MESSAGE") ? std::string_view() : line;
        } else if (isMarker(line, "END ")) {
            layout.isCutOff |= begin.empty();
            if (hasOpenSslLabel(begin))
                layout.blocks.emplace_back(begin.data(), line.data() + line.size());
            begin = {};
        } else if (begin.empty()) {
            if (line.contains(beginOfBlock))
                return {};
            hasOtherText |= !withoutLeading(line, " \t\r\n").empty();
        }
    }
    layout.isCutOff |= !begin.empty();
    return layout;
}

void recordPeriod(const PemContents &contents, bool isComplete, CheckResult &result)
{
    const std::vector<PemCertificate> &all = contents.certificates;
    const bool isChain = !std::ranges::all_of(all, &PemCertificate::isCa);
    if (!isChain && (all.size() != 1 || !isComplete))
        return;
    const auto firstToExpire = std::ranges::min_element(all, {}, &PemCertificate::notAfter);
    result.set(Trait::Certificate);
    result.set(Trait::CaExpiresFirst, isChain && firstToExpire->isCa);
    result.notBefore = std::ranges::max_element(all, {}, &PemCertificate::notBefore)->notBefore;
    result.notAfter = firstToExpire->notAfter;
}

/// Records the period of the first certificate in a configuration file, where it may be indented
/// or quoted. The file's syntax is unknown, so a block that can't be read isn't a problem.
void inspectEmbeddedCertificate(std::string_view text, CheckResult &result)
{
    constexpr std::string_view begin = "-----BEGIN CERTIFICATE-----";
    constexpr std::string_view end = "-----END CERTIFICATE-----";
    const std::size_t from = text.find(begin);
    const std::size_t to = text.find(end, from);
    if (to == notFound)
        return;
    std::string_view rest = text.substr(from, to + end.size() - from);
    // A block that isn't really a certificate can hold anything, so treat it as a secret.
    core::SecretBytes block(rest.size());
    std::size_t size = 0;
    while (!rest.empty()) {
        const std::string_view line = withoutLeading(takeLine(rest), " \t");
        std::ranges::copy(line, block.data() + size);
        size += line.size();
    }
    const PemContents contents = readPemBlocks(std::array{block.view().substr(0, size)});
    if (!contents.certificates.empty())
        recordPeriod(contents, text.find(begin, to) == notFound, result);
}

/// Returns nothing for a damaged value, or one with more blocks than a chain would have.
PemContents pairableContentsOf(const core::SecretBytes &value)
{
    constexpr std::size_t maxChainBlocks = 10;
    const PemLayout layout = layoutOf(value.view());
    if (layout.blocks.empty() || layout.blocks.size() > maxChainBlocks || layout.isCutOff ||
        !codec::isPlainText(value.view()))
        return {};
    PemContents contents = readPemBlocks(layout.blocks);
    return contents.hasUnreadableBlock ? PemContents() : std::move(contents);
}

} // namespace

void inspectPemLines(QByteArrayView text, CheckResult &result)
{
    std::string_view rest = charsOf(text);
    while (!rest.empty())
        inspectLine(takeLine(rest), result);
}

void inspectPemBlocks(QByteArrayView text, CheckResult &result)
{
    // These already say why the blocks can't be read.
    if (result.has(Trait::PemWithoutLineBreaks) || result.has(Trait::PemWithEscapedLineBreaks))
        return;
    const PemLayout layout = layoutOf(charsOf(text));
    result.set(Trait::PemCutOff, layout.isCutOff);
    if (layout.blocks.empty())
        return inspectEmbeddedCertificate(charsOf(text), result);
    const PemContents contents = readPemBlocks(layout.blocks);
    result.set(Trait::PemUnreadable, contents.hasUnreadableBlock);
    result.set(Trait::PemPartlyChecked, contents.hasSkippedBlock);
    const bool isComplete =
        !layout.isCutOff && !contents.hasUnreadableBlock && !contents.hasSkippedBlock;
    recordPeriod(contents, isComplete, result);
    const auto isMismatched = [&](const PrivateKey &key) {
        return key && !contents.hasCertificateFor(key);
    };
    result.set(Trait::KeyMismatch, isComplete && !contents.certificates.empty() &&
                                       std::ranges::any_of(contents.keys, isMismatched));
}

std::optional<std::size_t> findMismatchedKey(std::span<const core::SecretBytes *const> values)
{
    if (values.size() < 2)
        return std::nullopt;
    PemContents all;
    std::size_t keyIndex = 0;
    int leaves = 0;
    for (std::size_t at = 0; at < values.size(); ++at) {
        PemContents one = pairableContentsOf(*values[at]);
        if (one.keys.empty()) {
            leaves += std::ranges::any_of(one.certificates, &PemCertificate::isLeaf) ? 1 : 0;
            all.hasSkippedBlock |= one.hasSkippedBlock;
            std::ranges::move(one.certificates, std::back_inserter(all.certificates));
        } else if (one.certificates.empty()) {
            keyIndex = at;
            std::ranges::move(one.keys, std::back_inserter(all.keys));
        }
        if (leaves > 1 || all.keys.size() > 1 || all.hasSkippedBlock)
            return std::nullopt;
    }
    if (leaves == 0 || all.keys.empty() || !all.keys.front() ||
        all.hasCertificateFor(all.keys.front()))
        return std::nullopt;
    return keyIndex;
}

} // namespace sb::checks
