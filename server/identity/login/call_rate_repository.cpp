#include "server/identity/login/call_rate_repository.h"

#include <algorithm>

namespace sb::storage {

using namespace Qt::StringLiterals;

namespace {

/// The time it takes to replenish one call. Rounded down, so that the whole quota fits in a minute.
qint64 microsPerCall(int perMinute)
{
    return 60'000'000 / perMinute;
}

} // namespace

std::optional<int> call_rates::take(Transaction &tx, const QString &subject, int perMinute)
{
    static const QString takeCall = uR"(
        INSERT INTO call_rates AS r (subject, full_again_at) VALUES (?, now() + :each * interval '1 microsecond')
        ON CONFLICT (subject) DO UPDATE SET
            full_again_at = greatest(r.full_again_at, now()) + :each * interval '1 microsecond'
        WHERE greatest(r.full_again_at, now()) + :each * interval '1 microsecond' <= now() + interval '1 minute')"_s;
    static const QString findWait = uR"(
        SELECT ceil(extract(epoch FROM full_again_at + ? * interval '1 microsecond'
                                       - interval '1 minute' - now()))::bigint AS seconds
        FROM call_rates WHERE subject = ?)"_s;

    const qint64 each = microsPerCall(perMinute);
    if (tx.execute(takeCall, {subject, {"each", each}}) == 1)
        return std::nullopt;
    const auto row = tx.queryRow(findWait, {each, subject});
    return std::max(1, row ? static_cast<int>(row->integer("seconds"_L1)) : 1);
}

void call_rates::giveBack(Transaction &tx, const QString &subject, int perMinute)
{
    static const QString giveCallBack =
        u"UPDATE call_rates SET full_again_at = full_again_at - ? * interval '1 microsecond' WHERE subject = ?"_s;

    tx.execute(giveCallBack, {microsPerCall(perMinute), subject});
}

std::chrono::microseconds call_rates::spend(Transaction &tx, const QString &subject, int perMinute,
                                            int calls)
{
    static const QString spendCalls = uR"(
        INSERT INTO call_rates AS r (subject, full_again_at) VALUES (?, now() + :all * interval '1 microsecond')
        ON CONFLICT (subject) DO UPDATE SET
            full_again_at = greatest(r.full_again_at, now()) + :all * interval '1 microsecond'
        RETURNING (extract(epoch FROM full_again_at - now()) * 1000000)::bigint AS micros)"_s;

    const qint64 all = microsPerCall(perMinute) * calls;
    return std::chrono::microseconds(
        tx.queryRow(spendCalls, {subject, {"all", all}}).value().integer("micros"_L1));
}

} // namespace sb::storage
