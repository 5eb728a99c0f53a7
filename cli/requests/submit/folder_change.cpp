#include "cli/requests/submit/folder_change.h"

#include "cli/requests/submit/set_batches.h"
#include "cli/requests/submit/set_checks.h"
#include "cli/requests/submit/set_submission.h"
#include "cli/requests/submit/value_options.h"
#include "cli/requests/submit/value_warnings.h"
#include "cli/terminal/terminal_text.h"
#include "shared/api/provider_types.h"
#include "shared/core/wording.h"
#include "shared/lock/plain_values.h"

#include <algorithm>

namespace sb::cli {

using namespace Qt::StringLiterals;

namespace {

/// Returns the values in the order of `keys`.
std::vector<client::PatchValue> valuesInOrder(const PatchValues &values, const QStringList &keys)
{
    std::vector<client::PatchValue> ordered;
    for (const QString &key : keys) {
        const auto &own = *std::ranges::find(values.all(), key, &client::PatchValue::keyName);
        ordered.push_back({.value = own.value.clone(), .generate = own.generate, .ask = own.ask});
    }
    return ordered;
}

/// Returns the keys in the order in which they were typed, which becomes the order of the set.
QStringList keysOfFolderChange(const Invocation &given, const Folder &folder,
                               const PatchValues &values)
{
    QStringList keys = allKeys({}, given) + values.keys();
    if (keys.isEmpty())
        stop(terminalSafe(u"%1 is a folder. Name the secrets to change after it, or use --key, "
                          u"--value-file, --value-stdin, --env-file or --generate."_s.arg(
                              core::quoted(folder.name))));
    if (keys.size() > 1 && (given.has(askOption) || given.has(askLinkOption)))
        stop(u"A value that someone else enters can't be decided together with other secrets. "
             u"Request it separately."_s);
    return keys;
}

} // namespace

int changeFolder(Session &session, Invocation given, const Folder &folder)
{
    refuseForFolder(given, {u"--also"_s, u"--whole-value"_s, removeKeyOption});
    QStringList prompted = keyArgumentsIn(session, folder, given) + given.options.value(keyOption);
    prompted.removeDuplicates();
    if (!prompted.isEmpty())
        given.options.insert(keyOption, prompted);
    const ValueDestination destination{.providerType = folder.providerType, .isFolder = true};
    PatchValues values = valuesFrom(given, destination);
    const QStringList keys = keysOfFolderChange(given, folder, values);
    RequestTargets targets = targetsIn(session, given, folder, keys);
    checkFitTogether(targets);
    confirmSeveralSets(session, given, targets);
    const QStringList wholeKey{api::valueKey.toString()};
    const auto targetOf = [&](const QString &key) -> RequestTarget & {
        return targets[static_cast<std::size_t>(keys.indexOf(key))];
    };
    for (const QString &key : importedKeys(values))
        targetOf(key).importedKeys = wholeKey;
    // Check before prompting, so that the user doesn't type values in vain.
    if (targets.size() > 1)
        previewChanges(session, targets, deadlineForKeys(session, given, api::RequestType::Patch));
    const lock::Secrets intended = prepareForValues(session, targets,
                                                    lock::carriesValue(values.outline(keys).all())
                                                        ? PatchValues().outline(wholeKey)
                                                        : PatchValues());
    for (RequestTarget &target : targets)
        target.typed = intended;
    confirmTargets(session, given, targets, api::RequestType::Patch, wholeKey, [&] {
        addEntered(values, given, destination);
        for (const client::PatchValue &each : values.all()) {
            if (!each.generate && !each.ask)
                checkValueOfMember(targetOf(each.keyName), each.value);
        }
        confirmValues(session, given, folder.providerType, values,
                      [&](const QString &key) { return targetOf(key).name; });
    });
    return submitWholeValues(session, given, targets, valuesInOrder(values, keys));
}

} // namespace sb::cli
