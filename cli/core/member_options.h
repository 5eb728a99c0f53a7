// Options that set members of a JSON object. One table serves help, parsing and the object.
#pragma once

#include "cli/core/command_table.h"
#include "shared/core/result.h"

#include <vector>

#include <QJsonObject>

namespace sb::cli {

enum class MemberForm {
    Text,
    /// An empty text, as from an unset variable, sets nothing.
    TextIfAny,
    Integer,
    /// Accepts yes and no.
    Flag,
    /// Accepts 14d, 2h or a number of seconds.
    Seconds,
    /// Repeatable. A single `none` empties the list.
    List,
    /// Repeatable. `none` is a text like any other.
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
    /// The only values, if there are too many for `valueName`.
    QStringList words = {};
};

[[nodiscard]] std::vector<Option> optionsOf(const std::vector<MemberOption> &members);
/// Sets the members whose options were given. Returns InvalidValue with one sentence for a value of
/// the wrong form.
[[nodiscard]] core::Result<void>
setMembers(QJsonObject &object, const std::vector<MemberOption> &members, const Invocation &given);

/// Returns the options of provider types that have a flag in sbctl, such as --kv-mount. They set
/// members of `target_provider_config`.
[[nodiscard]] const std::vector<MemberOption> &providerMemberOptions();

/// Converts `key=value` texts to an object. A single `none` gives an empty object. Returns
/// InvalidValue with one sentence for a text without `=` and for a repeated key.
[[nodiscard]] core::Result<QJsonObject> pairsFrom(const QStringList &texts);

} // namespace sb::cli
