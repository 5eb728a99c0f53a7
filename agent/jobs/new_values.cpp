#include "agent/jobs/new_values.h"

#include "agent/providers/retry.h"
#include "shared/api/change_text.h"
#include "shared/core/base64_text.h"
#include "shared/core/wording.h"
#include "shared/crypto/hkdf.h"

#include <string_view>

namespace sb::agent {

using namespace Qt::StringLiterals;
using core::ErrorCode;
using core::failure;
using core::Result;

namespace {

/// Matches the server's limit.
constexpr int maxGeneratedLength = 1024;

Result<std::vector<NewValue>> generatedValuesFor(const JobTools &tools, const ParsedJob &job)
{
    std::vector<NewValue> values;
    const QJsonObject &wanted = job.payload.generatedValues;
    for (auto value = wanted.begin(); value != wanted.end(); ++value) {
        const int length = value->toObject().value("length"_L1).toInt();
        const QString alphabet = value->toObject().value("alphabet"_L1).toString();
        if (length < 1 || length > maxGeneratedLength || alphabet.isEmpty() ||
            alphabet.size() > 256 || QString::fromLatin1(alphabet.toLatin1()) != alphabet)
            return invalidJob(
                u"the value for %1 cannot be generated"_s.arg(core::quoted(value.key())));
        values.push_back({.key = value.key(),
                          .bytes = randomText(tools.random, length, alphabet.toLatin1()),
                          .isGenerated = true});
    }
    return values;
}

Result<std::vector<NewValue>> earlierValuesFor(const JobTools &tools, const api::UndonePatch &undo,
                                               const Work &work, const std::stop_token &stop)
{
    if (work.keys.isEmpty())
        return invalidJob(u"an undo requires target_keys"_s);
    const EarlierVersion version{.name = undo.versionBefore,
                                 .next = undo.versionAfter,
                                 .requestedAt = undo.requestedAt,
                                 .executedAt = undo.executedAt};
    const auto stored = retryProvider<StoredSecret>(
        tools.random, stop, [&] { return work.provider->readEarlier(work.target, version, stop); });
    const QString what = u"Could not read the previous values."_s;
    if (!stored)
        return explained(what, stored.error());
    auto bundle =
        stored->exists ? Bundle::parse(stored->content, stored->values) : Result<Bundle>(Bundle());
    if (!bundle)
        return explained(what, bundle.error());
    const auto earlier = std::make_shared<const Bundle>(std::move(*bundle));
    std::vector<NewValue> values;
    for (const QString &key : work.keys)
        values.push_back({.key = key, .asIn = earlier, .remark = stored->remark});
    return values;
}

/// From this length on, a generated value contains every character class, which applications often
/// require of passwords. Left to chance, one in eight strings of 12 letters and digits would miss a
/// class. Shorter strings would need too many redraws.
constexpr int minOfAllKinds = 8;

/// Returns one bit for each character class in the string: uppercase, lowercase, digit and other.
unsigned kindsIn(std::string_view text)
{
    unsigned kinds = 0;
    for (const char c : text) {
        if (c >= 'A' && c <= 'Z')
            kinds |= 1U;
        else if (c >= 'a' && c <= 'z')
            kinds |= 2U;
        else
            kinds |= c >= '0' && c <= '9' ? 4U : 8U;
    }
    return kinds;
}

void addSized(QByteArray &text, QByteArrayView part)
{
    text += QByteArray::number(part.size()) + ':';
    text += part;
}

/// Derives the write mark from the private key, the job ID and `values`, which pairs each generated
/// key with its bytes.
QString markFor(const JobTools &tools, const QUuid &jobId,
                const std::vector<std::pair<QString, core::SecretBytes>> &values)
{
    constexpr std::size_t markBytes = 24;
    if (values.empty())
        return {};
    // Reserve the full size up front, because a growing buffer would leave copies of the secrets
    // behind.
    constexpr qsizetype maxSizeLength = 24;
    qsizetype most = maxSizeLength + viewOf(tools.privateKey).size();
    for (const auto &[key, bytes] : values)
        most += 2 * maxSizeLength + key.toUtf8().size() + viewOf(bytes).size();
    QByteArray input;
    input.reserve(most);
    addSized(input, viewOf(tools.privateKey));
    for (const auto &[key, bytes] : values) {
        addSized(input, key.toUtf8());
        addSized(input, viewOf(bytes));
    }
    const core::SecretBytes secret = core::SecretBytes::takeFrom(input);
    const core::SecretBytes mark = crypto::hkdfSha256(secret.span(), jobId.toRfc4122(),
                                                      "secret-broker.write-mark.v1", markBytes);
    return QString::fromLatin1(core::toBase64Url(viewOf(mark)));
}

} // namespace

core::SecretBytes randomText(crypto::RandomSource &random, int length, const QByteArray &alphabet)
{
    const auto characters = static_cast<unsigned>(alphabet.size());
    // Discard random bytes at or above this limit. Otherwise, the first characters of the alphabet
    // would be more likely.
    const unsigned fair = 256 - 256 % characters;
    core::SecretBytes text(static_cast<std::size_t>(length));
    const unsigned wanted =
        kindsIn({alphabet.constData(), static_cast<std::size_t>(alphabet.size())});
    // If a class is missing, redraw the whole string. That keeps all strings with every class
    // equally likely.
    do {
        std::size_t made = 0;
        while (made < text.size()) {
            const core::SecretBytes drawn = random.bytes(text.size());
            for (const unsigned char byte : drawn.span()) {
                if (byte < fair && made < text.size())
                    text.span()[made++] = static_cast<unsigned char>(
                        alphabet[static_cast<qsizetype>(byte % characters)]);
            }
        }
    } while (length >= minOfAllKinds && kindsIn(text.view()) != wanted);
    return text;
}

Result<std::vector<NewValue>> ownValuesFor(const JobTools &tools, const ParsedJob &job,
                                           const Work &work, const std::stop_token &stop)
{
    if (job.payload.undo)
        return earlierValuesFor(tools, *job.payload.undo, work, stop);
    auto values = generatedValuesFor(tools, job);
    if (!values)
        return values;
    const auto nothing = std::make_shared<const Bundle>();
    for (const QString &key : job.payload.removedKeys)
        values->push_back({.key = key, .asIn = nothing});
    return values;
}

Result<void> checkNoneIsNewer(const JobTools &tools, const ParsedJob &job, const Work &work,
                              const std::vector<NewValue> &values, const StoredSecret &now,
                              const std::stop_token &stop)
{
    const auto &undo = job.payload.undo;
    if (!undo || !job.payload.keepsNewer.value_or(false) || undo->versionAfter == now.shownVersion)
        return {};
    const auto stored = retryProvider<StoredSecret>(tools.random, stop, [&] {
        return work.provider->readEarlier(work.target, {.name = undo->versionAfter}, stop);
    });
    // If that version is no longer available, carry on and assume that any key may have a newer
    // value.
    if (!stored && stored.error().code != ErrorCode::InvalidValue)
        return explained(u"Could not read the values from the change being undone."_s,
                         stored.error());
    const auto left =
        stored ? Bundle::parse(stored->content, stored->values) : Result<Bundle>(failure(stored));
    const auto held = Bundle::parse(now.content, now.values);
    if (!held)
        return explained(u"Could not read the secret."_s, held.error());
    QStringList newer;
    for (const NewValue &value : values) {
        if (value.asIn && !held->holdsAsIn(*value.asIn, value.key) &&
            !(left && held->holdsAsIn(*left, value.key)))
            newer.append(core::quoted(value.key));
    }
    if (newer.isEmpty())
        return {};
    const QString next =
        tools.order ? u". An undo on a locked secret never overwrites newer values, so nothing was "
                      u"written. Request a new change with the values you need."_s
                    : u". This undo never overwrites newer values, so this secret was not changed. "
                      u"To overwrite them, undo the original change again."_s;
    return failure(ErrorCode::InvalidValue,
                   noteOf(api::undoFoundNewerValues.toString(), newer) + next);
}

QString writeMarkOf(const JobTools &tools, const QUuid &jobId, const std::vector<NewValue> &values)
{
    std::vector<std::pair<QString, core::SecretBytes>> made;
    for (const NewValue &value : values) {
        if (value.isGenerated)
            made.emplace_back(value.key, value.bytes.clone());
    }
    return markFor(tools, jobId, made);
}

Holds holdsValues(const JobTools &tools, const QUuid &jobId, const StoredSecret &secret,
                  const std::vector<NewValue> &values, const client::EarlierWrite *earlier)
{
    if (!secret.exists)
        return Holds::No;
    const auto bundle = Bundle::parse(secret.content, secret.values);
    if (!bundle)
        return Holds::No;
    std::vector<std::pair<QString, core::SecretBytes>> made;
    bool isOfThisClaim = true;
    for (const NewValue &value : values) {
        if (value.asIn && !bundle->holdsAsIn(*value.asIn, value.key))
            return Holds::No;
        if (value.asIn)
            continue;
        auto held = bundle->values({value.key});
        const bool isSame = bundle->holds(value.key, value.bytes, value.type);
        if (held.empty() || (!isSame && !value.isGenerated))
            return Holds::No;
        isOfThisClaim = isOfThisClaim && isSame;
        if (value.isGenerated)
            made.emplace_back(value.key, std::move(held.front().bytes));
    }
    if (isOfThisClaim)
        return Holds::Yes;
    if (!earlier)
        return Holds::No;
    if (markFor(tools, jobId, made) == earlier->mark)
        return Holds::Yes;
    // The mark doesn't match, but another agent, or this one with an earlier private key, may have
    // generated the values.
    return Holds::Unclear;
}

} // namespace sb::agent
