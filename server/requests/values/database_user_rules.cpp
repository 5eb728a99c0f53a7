#include "server/requests/values/database_user_rules.h"

#include "server/platform/common/sentence_text.h"
#include "shared/api/provider_types.h"
#include "shared/core/uuid_text.h"
#include "shared/core/wording.h"

#include <algorithm>

#include <QRegularExpression>

namespace sb::domain {

using namespace Qt::StringLiterals;

bool createsDatabaseUser(const api::AccessRequest &request)
{
    return !request.isPatch() && api::factsOf(request.targetProviderType).createsDatabaseUsers;
}

core::Result<void> checkDatabaseUserRead(const api::AccessRequest &request)
{
    if (!createsDatabaseUser(request))
        return {};
    if (request.isSigned())
        return core::failure(core::ErrorCode::InvalidValue,
                             u"Signed orders can't create temporary database users."_s);
    // Separate reads of the two keys would return the name and password of different users.
    if (request.targetKeys.isEmpty() ||
        std::ranges::is_permutation(request.targetKeys, api::databaseUserKeys()))
        return {};
    return core::failure(core::ErrorCode::InvalidValue,
                         u"Each read creates a new database user, so request the keys “username” "
                         "and “password” together, and no others."_s,
                         u"/target_keys"_s);
}

core::Result<void> checkRoomForDatabaseUser(int count)
{
    if (count < maxDatabaseUsers)
        return {};
    return core::failure(
        core::ErrorCode::WrongState,
        u"This access has reached its limit of %1 temporary database users. To get another, end the access and request a new one."_s
            .arg(maxDatabaseUsers));
}

QString databaseUserLabel(const QString &email, const QUuid &accessId)
{
    // PostgreSQL allows 63 bytes, and Vault's template adds a random part.
    constexpr qsizetype maxEmailLength = 32;
    static const QRegularExpression separators(u"[^a-z0-9]+"_s);
    QStringList parts = email.toLower().split(separators, Qt::SkipEmptyParts);
    parts = parts.join(u'-').left(maxEmailLength).split(u'-', Qt::SkipEmptyParts);
    parts.append(core::toText(accessId).first(8));
    return parts.join(u'-');
}

RemovalVerdict verdictOnRemoval(const RemovalEvidence &evidence)
{
    if (evidence.wasLeaseFound)
        return RemovalVerdict::Removed;
    if (evidence.isLeaseLost || !evidence.mayHaveExpired)
        return RemovalVerdict::LeaseLost;
    return evidence.isPastExpiry ? RemovalVerdict::Removed : RemovalVerdict::TooEarly;
}

int removalRetrySeconds(int failures)
{
    return std::min(5 << std::clamp(failures - 1, 0, 6), 300);
}

api::DatabaseUser describeDatabaseUser(const DatabaseUser &user)
{
    using State = api::DatabaseUserState;
    api::DatabaseUser shown = static_cast<const api::DatabaseUser &>(user);
    const QString name = withDoubledBraces(core::quoted(user.username));
    const QString end = timePlaceholder(user.endsAt);
    if (user.removedAt) {
        shown.state = State::Removed;
        shown.text = u"%1 was removed on %2."_s.arg(name, timePlaceholder(*user.removedAt));
    } else if (!user.hasEnded) {
        shown.state = State::Active;
        shown.text = u"%1 works until %2."_s.arg(name, end);
    } else {
        shown.state = State::NotRemoved;
        const QString risk =
            user.isPastEnd
                ? u"%1 expired on %2, but may still work because its removal is not confirmed."_s
                : u"%1 may still work until %2, because its removal is not confirmed."_s;
        QStringList sentences{risk.arg(name, end)};
        if (!user.removalError.isEmpty())
            sentences.append(withDoubledBraces(user.removalError));
        if (user.isAbandoned)
            sentences.append(u"The server has stopped trying to remove it."_s);
        else if (user.removalError.isEmpty())
            sentences.append(u"Waiting for an agent to remove it."_s);
        shown.text = sentences.join(u' ');
    }
    return shown;
}

} // namespace sb::domain
