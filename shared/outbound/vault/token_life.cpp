#include "shared/outbound/vault/token_life.h"

#include "shared/core/timestamp_text.h"

#include <algorithm>

namespace sb::vault {

using namespace Qt::StringLiterals;
using namespace std::chrono_literals;
using core::Timestamp;
using std::chrono::seconds;

namespace {

/// Vault's default max_lease_ttl. A token without a period cannot live longer.
constexpr seconds defaultMaxLeaseTtl = 768h;
constexpr std::int64_t secondsOfDay = 86'400;
constexpr int lastDays = 7;

std::optional<Timestamp> lastDayOf(codec::ObjectReader &data, const TokenLife &life,
                                   bool isPeriodic, Timestamp now)
{
    const Timestamp end = now.plusSeconds(life.left->count());
    if (!life.isRenewable)
        return end;
    const auto made = data.integer(u"creation_time");
    const std::int64_t longest = data.integer(u"explicit_max_ttl").value_or(0);
    if (!made)
        return std::nullopt;
    if (longest > 0)
        return Timestamp::fromSeconds(*made + longest);
    if (isPeriodic)
        return std::nullopt;
    // If the token already outlives the default limit, it must have a different one, which only a
    // renewal reveals.
    const Timestamp usual = Timestamp::fromSeconds(*made + defaultMaxLeaseTtl.count());
    return usual < end ? std::nullopt : std::optional(usual);
}

} // namespace

std::optional<TokenLife> lifeFromLookUp(const codec::JsonNode &data, Timestamp now)
{
    if (!data.isObject())
        return std::nullopt;
    codec::ObjectReader reader(data, codec::Strictness::Lenient);
    TokenLife life{.isRenewable = reader.boolean(u"renewable").value_or(false)};
    const seconds left(reader.integer(u"ttl").value_or(0));
    if (left <= 0s)
        return life;
    life.left = left;
    const seconds period(reader.integer(u"period").value_or(0));
    life.span = period > 0s ? period : seconds(reader.integer(u"creation_ttl").value_or(0));
    life.lastDay = lastDayOf(reader, life, period > 0s, now);
    return life;
}

std::optional<TokenLife> lifeFromRenewal(const codec::JsonNode &auth, const TokenLife &before,
                                         Timestamp now)
{
    if (!auth.isObject())
        return std::nullopt;
    codec::ObjectReader reader(auth, codec::Strictness::Lenient);
    TokenLife life = before;
    life.isRenewable = reader.boolean(u"renewable").value_or(false);
    const seconds left(reader.integer(u"lease_duration").value_or(0));
    life.left = left > 0s ? std::optional(left) : std::nullopt;
    if (!life.left)
        life.lastDay.reset();
    else if (!life.isRenewable || left < before.span)
        life.lastDay = now.plusSeconds(left.count());
    return life;
}

QString warningOf(const TokenLife &life, const QString &setting, Timestamp now)
{
    if (!life.lastDay)
        return {};
    const QString day = QString::fromLatin1(core::toTextTs(*life.lastDay).first(10));
    const std::int64_t days = (life.lastDay->seconds() - now.seconds()) / secondsOfDay;
    const QString when = days < lastDays
                             ? u"%1 (days left: %2)"_s.arg(day).arg(std::max(days, std::int64_t(0)))
                             : day;
    const QString why =
        life.isRenewable ? u"even if it is renewed"_s : u"because it cannot be renewed"_s;
    return u"The token in %1 expires on %2, %3. Replace it before then. A token created with "
           u"-period does not expire."_s.arg(setting, when, why);
}

} // namespace sb::vault
