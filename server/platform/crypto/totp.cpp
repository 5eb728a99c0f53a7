#include "server/platform/crypto/totp.h"

#include "shared/crypto/constant_time.h"

#include <array>
#include <cstdlib>
#include <liboath/oath.h>
#include <stdexcept>

namespace sb::crypto {

namespace {

constexpr int totpDigits = 6;
constexpr std::int64_t totpStepSeconds = 30;

void checkOath(int outcome)
{
    if (outcome != OATH_OK)
        throw std::runtime_error(std::string("liboath: ") + oath_strerror(outcome));
}

void initOath()
{
    static const int outcome = oath_init();
    checkOath(outcome);
}

} // namespace

std::int64_t totpStepAt(core::Timestamp time)
{
    return time.seconds() / totpStepSeconds;
}

QByteArray totpCode(const core::SecretBytes &secret, std::int64_t step)
{
    initOath();
    std::array<char, totpDigits + 1> code{};
    checkOath(oath_totp_generate(secret.view().data(), secret.size(),
                                 static_cast<time_t>(step * totpStepSeconds), totpStepSeconds,
                                 OATH_TOTP_DEFAULT_START_TIME, totpDigits, code.data()));
    return QByteArray(code.data(), totpDigits);
}

std::optional<std::int64_t> findTotpStep(const core::SecretBytes &secret,
                                         const core::SecretBytes &code, core::Timestamp now)
{
    std::optional<std::int64_t> found;
    const std::int64_t current = totpStepAt(now);
    for (const std::int64_t step : {current - 1, current, current + 1}) {
        if (equalInConstantTime(totpCode(secret, step), core::viewOf(code)))
            found = step;
    }
    return found;
}

core::SecretBytes totpSecretText(const core::SecretBytes &secret)
{
    initOath();
    char *text = nullptr;
    std::size_t size = 0;
    checkOath(oath_base32_encode(secret.view().data(), secret.size(), &text, &size));
    auto copy = core::SecretBytes::copyOf(std::string_view(text, size));
    std::fill_n(text, size, '\0');
    std::free(text);
    return copy;
}

} // namespace sb::crypto
