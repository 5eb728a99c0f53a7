#include "cli/requests/submit/folder_change.h"

#include "cli/locks/signed_requests.h"
#include "cli/requests/submit/set_submission.h"
#include "cli/requests/submit/value_options.h"
#include "cli/requests/submit/value_warnings.h"
#include "cli/terminal/terminal_text.h"
#include "shared/api/provider_types.h"
#include "shared/core/wording.h"

#include <algorithm>

namespace sb::cli {

using namespace Qt::StringLiterals;

namespace {

/// Returns a change that sets the whole secret to the value of `key`.
std::vector<client::PatchValue> wholeValueOf(const PatchValues &values, const QString &key)
{
    const auto &own = *std::ranges::find(values.all(), key, &client::PatchValue::keyName);
    std::vector<client::PatchValue> whole;
    whole.push_back({.keyName = api::valueKey.toString(),
                     .value = own.value.clone(),
                     .generate = own.generate,
                     .ask = own.ask});
    return whole;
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
    PatchValues values = valuesFrom(given);
    const QStringList keys = keysOfFolderChange(given, folder, values);
    RequestTargets targets = targetsIn(session, given, folder, keys);
    checkFitsOneSet(targets);
    const QStringList wholeKey{api::valueKey.toString()};
    const lock::Secrets intended = prepareForValues(session, targets,
                                                    lock::carriesValue(values.outline(keys).all())
                                                        ? PatchValues().outline(wholeKey)
                                                        : PatchValues());
    // Check before prompting, so that the user doesn't type values in vain.
    if (!prompted.isEmpty() && targets.size() > 1)
        checkChangesEarly(session, targets);
    const auto targetOf = [&](const QString &key) -> RequestTarget & {
        return targets[static_cast<std::size_t>(keys.indexOf(key))];
    };
    for (const QString &key : importedKeys(values))
        targetOf(key).importedKeys = wholeKey;
    confirmTargets(session, given, targets, api::RequestType::Patch, wholeKey, [&] {
        addEntered(values, given);
        for (const client::PatchValue &each : values.all()) {
            if (!each.generate && !each.ask)
                checkValueOfMember(targetOf(each.keyName), each.value);
        }
        confirmValues(session, given, folder.providerType, values,
                      [&](const QString &key) { return targetOf(key).name; });
    });
    // The server may reject the reason for other rules, so check whichever one replaces it.
    for (std::optional<QString> checked;
         targets.size() > 1 && checked != targets.front().draft.justification;) {
        keepValuesOutOfReason(session, given, targets, values.all());
        checked = targets.front().draft.justification;
        checkChanges(session, given, targets);
    }
    return submitChangesTogether(
        session, given, targets, [&](std::size_t at, const client::RequestDraft &draft) {
            const auto whole = wholeValueOf(values, keys[static_cast<qsizetype>(at)]);
            return sendRequest(session, draft, {.values = &whole}, intended);
        });
}

} // namespace sb::cli
