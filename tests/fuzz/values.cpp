// The value checks. After the first byte `c`, the input is a certificate, and the target applies
// base64 itself, so that mutations reach OpenSSL. After any other byte, it's the value itself.
#include "shared/checks/value_checks.h"
#include "tests/fuzz/fuzz.h"

#include <algorithm>

namespace sb::fuzz {

namespace {

checks::CheckResult checkedResultOf(const QByteArray &value)
{
    const checks::CheckResult result = checks::inspect(secretOf(value));
    require(checks::resultFrom(checks::toBytes(result)) == result,
            "a stored result reads the same");
    const auto findings =
        checks::findingsOf({}, result, core::Timestamp::fromSeconds(1'800'000'000));
    require(std::ranges::is_partitioned(findings, &api::ValueFinding::isProblem),
            "problems come first");
    require(!result.has(checks::Trait::Binary) || findings.size() == 1,
            "a binary value has no other finding");
    return result;
}

void checkCertificateBlock(const QByteArray &der)
{
    const QByteArray block =
        "-----BEGIN CERTIFICATE-----\n" + der.toBase64() + "\n-----END CERTIFICATE-----\n";
    const checks::CheckResult alone = checkedResultOf(block);
    const checks::CheckResult bundle = checkedResultOf(block + block);
    require(bundle == alone || !bundle.has(checks::Trait::Certificate),
            "a bundle is skipped or has the dates of its first certificate");
}

} // namespace

void checkInput(const QByteArray &input)
{
    if (input.startsWith('c'))
        checkCertificateBlock(input.sliced(1));
    else
        checkedResultOf(input.mid(1));
}

} // namespace sb::fuzz
