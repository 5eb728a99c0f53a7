#include "cli/admin/plain_key_options.h"

#include "cli/terminal/stop.h"
#include "shared/api/typed_input.h"
#include "shared/core/wording.h"

namespace sb::cli {

using namespace Qt::StringLiterals;

QStringList plainKeysIn(const Invocation &given, const QString &option)
{
    const QStringList keys = given.options.value(option);
    for (const QString &key : keys) {
        if (!api::validateTypedKey(key, {}).isEmpty())
            stop(u"%1 takes a key name without “=”. Nothing was changed. If you typed a secret "
                 u"value, remove it from your shell history."_s.arg(option));
    }
    return keys;
}

QStringList editedPlainKeys(QStringList keys, const Invocation &given)
{
    const QStringList added = plainKeysIn(given, addPlainOption);
    const QStringList removed = plainKeysIn(given, removePlainOption);
    for (const QString &key : removed) {
        if (added.contains(key))
            stop(u"The key %1 can't be both added and removed."_s.arg(core::quoted(key)));
        // A typo must not look like success while the intended key stays visible.
        if (!keys.contains(key))
            stop(u"%1 is not a plain key of this workflow. Run “sbctl workflow show” to see its "
                 u"plain keys."_s.arg(core::quoted(key)));
    }
    if (added == QStringList{u"none"_s})
        return {};
    if (added.contains("none"_L1))
        stop(u"“--plain none” hides all keys, so it can't be combined with other keys."_s);
    keys.removeIf([&](const QString &key) { return removed.contains(key); });
    keys += added;
    keys.removeDuplicates();
    return keys;
}

} // namespace sb::cli
