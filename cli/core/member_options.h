// Options that set members of a JSON object. A single table drives the help, the parsing and the
// resulting object.
#pragma once

#include "cli/core/command_table.h"
#include "shared/core/result.h"

#include <vector>

#include <QJsonObject>

namespace sb::cli {

enum class MemberForm {
    Text,
    /// Like Text, but an empty string, such as from an unset variable, is ignored.
    TextIfAny,
    Integer,
    /// Accepts yes and no.
    Flag,
    /// Accepts 14d, 2h or a number of seconds.
    Seconds,
    /// Repeatable. A single `none` empties the list.
    List,
    /// Repeatable. `none` has no special meaning.
    Texts,
};

struct MemberOption
{
    QString option = {};
    QString valueName = {};
    QString help = {};
    QString member = {};
    MemberForm form = MemberForm::Text;
    /// The value `none` removes the member.
    bool mayBeNone = false;
    /// The allowed values, if there are too many to list in `valueName`.
    QStringList words = {};
};

[[nodiscard]] std::vector<Option> optionsOf(const std::vector<MemberOption> &members);
/// Sets the members whose options were given. Returns InvalidValue with a one-sentence message if a
/// value is malformed.
[[nodiscard]] core::Result<void>
setMembers(QJsonObject &object, const std::vector<MemberOption> &members, const Invocation &given);

/// Returns the provider-specific options that sbctl offers, such as --kv-mount. They set members of
/// `target_provider_config`.
[[nodiscard]] const std::vector<MemberOption> &providerMemberOptions();

/// Converts `key=value` strings to an object. A single `none` results in an empty object. Returns
/// InvalidValue with a one-sentence message if a string lacks `=` or a key is repeated.
[[nodiscard]] core::Result<QJsonObject> pairsFrom(const QStringList &texts);

} // namespace sb::cli
