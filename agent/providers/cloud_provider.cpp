#include "agent/providers/cloud_provider.h"

#include "agent/providers/plain_value.h"
#include "shared/api/provider_types.h"
#include "shared/api/store_rules.h"
#include "shared/client/await.h"
#include "shared/client/backoff.h"
#include "shared/codec/value_hints.h"
#include "shared/core/base64_text.h"
#include "shared/core/number_text.h"

#include <chrono>

namespace sb::agent {

using namespace Qt::StringLiterals;
using namespace std::chrono_literals;
using core::ErrorCode;
using core::failure;
using core::Result;
using core::SecretBytes;

namespace {

/// If a write gets no response, it may still take effect for this long after it was sent.
constexpr auto lateCloudWrite = 60s;

bool isOneValue(const StoredSecret &secret)
{
    return secret.values == ValueForm::Base64;
}

} // namespace

StoredSecret cloudSecretOf(const Target &target, const SecretBytes &bytes, const QString &version)
{
    const Outline outline = outlineOfBytes(bytes, !codec::isPlainText(bytes.view()));
    const bool hasKeys = !target.isWhole && outline.form == "keys"_L1;
    return {.exists = true,
            .content = hasKeys ? bytes.clone() : objectWithBytes(bytes),
            .values = hasKeys ? ValueForm::Text : ValueForm::Base64,
            .version = version,
            .shownVersion = version,
            .jsonError = outline.jsonError};
}

StoredSecret missingInCloud(const Target &target, const QString &place)
{
    return {.values = target.isWhole ? ValueForm::Base64 : ValueForm::Text, .place = place};
}

Result<StoredSecret> disabledInCloud(const Target &target, const QString &version,
                                     const QString &cloud)
{
    const bool replacesAll = target.isWhole && !target.patchedKeys.isEmpty();
    if (!replacesAll && target.deleteRequestId.isNull())
        return failure(ErrorCode::InvalidValue,
                       u"The latest version is disabled in %1. Enable it there, or replace the "
                       u"whole secret by changing the key “value”."_s.arg(cloud));
    return StoredSecret{.exists = true,
                        .content = SecretBytes::copyOf(std::string_view("{}")),
                        .values = ValueForm::Base64,
                        .version = version,
                        .shownVersion = version,
                        .isDisabled = true};
}

Settled numberedWriteOf(const QString &read, qint64 number)
{
    Settled written{.outcome = WriteOutcome::Written, .version = QString::number(number)};
    if (number > read.toLongLong() + 1)
        written.race.replaced = QString::number(number - 1);
    if (number <= read.toLongLong())
        written.race.note = u"Someone deleted and recreated the secret just before the agent wrote "
                            u"to it. As a result, the new version also contains the deleted "
                            u"secret's other keys. Check the secret."_s;
    return written;
}

Result<QString> checkUndoneVersion(const EarlierVersion &version, core::Timestamp created,
                                   const QString &cloud, const QString &tenant)
{
    // Allow for clock skew between the store and the server.
    constexpr qint64 skewSeconds = 60;
    if ((version.executedAt && created > version.executedAt->plusSeconds(skewSeconds)) ||
        (version.requestedAt && created.plusSeconds(skewSeconds) < *version.requestedAt))
        return failure(
            ErrorCode::InvalidValue,
            u"Version %1 in %2 was not created at the time of the change. Either the secret was "
            u"recreated, or this is a different %3."_s.arg(version.next, cloud, tenant));
    if (version.executedAt && created > *version.executedAt)
        return u"Version %1 in %2 is newer than the change being undone. Either the server's "
               "clock is slow, or the secret was recreated. Check the secret."_s.arg(version.next,
                                                                                     cloud);
    return QString();
}

Result<void> CloudProvider::check(const Target &target) const
{
    if (auto known = checkOptionNames(m_type, target.config); !known)
        return known;
    if (!target.isWhole && target.patchedKeys.contains(api::keyOfPlainSecret))
        return failure(
            ErrorCode::InvalidValue,
            u"The key “value” represents the whole secret, so it must be the only key."_s);
    const QString fault = api::validateStoreName(m_type, target.secretRef);
    return fault.isEmpty() ? Result<void>() : failure(ErrorCode::InvalidValue, fault);
}

Result<StoredSecret> CloudProvider::read(const Target &target, const std::stop_token &stop)
{
    const auto fit = check(target);
    return fit ? readNewest(target, stop) : failure(fit);
}

Result<StoredSecret> CloudProvider::readEarlier(const Target &target, const EarlierVersion &version,
                                                const std::stop_token &stop)
{
    const auto fit = check(target);
    auto earlier = fit ? readVersion(target, version, stop) : failure(fit);
    if (earlier && earlier->exists && isOneValue(*earlier) && !target.isWhole)
        return failure(ErrorCode::InvalidValue,
                       u"Version %1 is not a JSON object, so it does not contain any of the keys. "
                       u"Restore it directly in the store."_s.arg(version.name));
    return earlier;
}

Result<SecretBytes> CloudProvider::bytesOf(const StoredSecret &before,
                                           const SecretBytes &content) const
{
    SecretBytes bytes = content.clone();
    if (isOneValue(before)) {
        const auto encoded = onlyValueIn(content);
        if (!encoded)
            return failure(encoded);
        bytes = core::bytesFromBase64(encoded->view()).value();
    }
    const std::size_t most = api::factsOf(m_type).maxBytes.value();
    // Leave the actual size out of the message. It would reveal the length of values that the
    // requester may not see.
    if (bytes.size() > most)
        return failure(
            ErrorCode::InvalidValue,
            u"The secret would exceed the store's limit of %1 bytes, including all its keys."_s.arg(
                core::withCommas(most)));
    const QString fault =
        api::validateStoreValue(m_type, api::keyOfPlainSecret.toString(), bytes, 1);
    if (!fault.isEmpty())
        return failure(ErrorCode::InvalidValue, fault);
    return bytes;
}

std::optional<Outline> CloudProvider::outlineOf(const Target &, const StoredSecret &before,
                                                const SecretBytes &content) const
{
    auto bytes = bytesOf(before, content);
    if (!bytes)
        return std::nullopt;
    Outline outline = outlineOfBytes(*bytes, !codec::isPlainText(bytes->view()));
    outline.bytes = std::move(*bytes);
    return outline;
}

std::optional<Settled> CloudProvider::awaitLostWrite(const Target &target, const QString &version,
                                                     const SecretBytes &bytes,
                                                     const std::stop_token &stop)
{
    const StoredSecret sent = cloudSecretOf(target, bytes, version);
    const auto holds = [&](const StoredSecret &secret) {
        return secret.content.equals(sent.content) ? Holds::Yes : Holds::No;
    };
    client::Backoff backoff(m_random, {.first = 100ms, .max = 5s});
    const auto end = std::chrono::steady_clock::now() + lateCloudWrite;
    do {
        // Ignore errors, because they prove nothing about the write. The next claim checks again.
        const auto now = readNewest(target, stop);
        auto settled = now ? settle(target, version, *now, holds, stop) : failure(now);
        if (!settled || settled->outcome != WriteOutcome::Written)
            continue;
        if (settled->version == now->shownVersion)
            settled->times = now->times;
        return std::move(*settled);
    } while (std::chrono::steady_clock::now() < end && client::pauseFor(backoff.next(), stop));
    return std::nullopt;
}

WriteResult CloudProvider::write(const Target &target, const StoredSecret &before,
                                 const SecretBytes &content, const std::stop_token &stop)
{
    const auto fit = check(target);
    const auto bytes = fit ? bytesOf(before, content) : failure(fit);
    if (!bytes)
        return notWritten(failure(bytes));
    auto added = addVersion(target, before, *bytes, stop);
    if (!added && added.error().mayHaveWritten) {
        const auto found = awaitLostWrite(target, before.shownVersion, *bytes, stop);
        if (!found)
            return maybeWritten(failure(ErrorCode::Unavailable, added.error().message));
        added = *found;
    }
    if (!added)
        return WriteFailure(added.error());
    return Written{.version = added->version, .race = added->race, .times = added->times};
}

} // namespace sb::agent
