#include "server/identity/scim/scim_group.h"

#include "server/platform/common/name_rules.h"
#include "shared/core/uuid_text.h"
#include "shared/core/wording.h"

#include <QJsonArray>

namespace sb::domain {

using namespace Qt::StringLiterals;
using core::ErrorCode;
using core::failure;
using core::Result;

namespace {

/// Matches the limit on group names in group roles.
constexpr qsizetype maxGroupNameLength = 500;

Result<void> setGroupText(QString &member, const QString &name, const ScimOperation &operation)
{
    const QString text = operation.value.toString();
    if (operation.action == ScimAction::Remove || text.trimmed().isEmpty() ||
        text.size() > maxGroupNameLength || containsControlCharacter(text))
        return failure(ErrorCode::InvalidField,
                       u"%1 must be 1 to 500 characters, with no control characters."_s.arg(name));
    member = text;
    return {};
}

/// Returns the IDs in `value`, which is either a list of members or a single member.
Result<QStringList> idsIn(const QJsonValue &value)
{
    const QJsonArray all = value.isArray() ? value.toArray() : QJsonArray{value};
    QStringList ids;
    for (const QJsonValue each : all) {
        const QString text =
            each.isString() ? each.toString() : scimMember(each.toObject(), u"value").toString();
        const auto id = core::uuidFromText(text);
        if (!id)
            return failure(ErrorCode::InvalidField,
                           u"User %1 not found."_s.arg(core::quoted(text)));
        ids.append(core::toText(*id));
    }
    return ids;
}

Result<ScimMembers> membersOf(const ScimOperation &operation)
{
    const bool hasValue = !operation.value.isUndefined() && !operation.value.isNull();
    if (operation.path.where && operation.action != ScimAction::Remove)
        return failure(ErrorCode::InvalidField,
                       u"A member filter can only be used in a remove operation."_s);
    if (operation.action == ScimAction::Remove && !operation.path.where && !hasValue)
        return ScimMembers{.action = ScimAction::Replace};
    auto ids =
        idsIn(operation.path.where ? QJsonValue(operation.path.where->value) : operation.value);
    if (!ids)
        return failure(ids);
    return ScimMembers{.action = operation.action, .ids = std::move(*ids)};
}

} // namespace

Result<ScimGroupChange> withOperations(ScimGroup group,
                                       const std::vector<ScimOperation> &operations)
{
    ScimGroupChange change{.group = std::move(group)};
    for (const ScimOperation &operation : operations) {
        Result<void> applied;
        if (operation.path.attribute == "displayname"_L1) {
            applied = setGroupText(change.group.displayName, u"displayName"_s, operation);
        } else if (operation.path.attribute == "externalid"_L1) {
            applied = setGroupText(change.group.externalId, u"externalId"_s, operation);
        } else if (operation.path.attribute == "members"_L1) {
            auto members = membersOf(operation);
            if (!members)
                return failure(members);
            change.members.push_back(std::move(*members));
        }
        if (!applied)
            return failure(applied);
    }
    if (change.group.displayName.isEmpty())
        return failure(ErrorCode::InvalidField, u"displayName is required."_s);
    return change;
}

} // namespace sb::domain
