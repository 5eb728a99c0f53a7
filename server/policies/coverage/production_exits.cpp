#include "server/policies/coverage/production_exits.h"

#include "server/platform/common/sentence_text.h"
#include "shared/core/wording.h"

#include <algorithm>

namespace sb::domain {

using namespace Qt::StringLiterals;

QString ProductionExits::warning() const
{
    constexpr qsizetype maxNames = 5;
    // A target can cover the same folder in many stores and mounts. Empty folders would only
    // distract from those with secrets, so omit them unless all are empty.
    const bool hasSecrets = std::ranges::any_of(
        folders, [](const api::SecretFolder &folder) { return folder.secrets > 0; });
    QStringList names;
    for (const api::SecretFolder &folder : folders) {
        if (folder.secrets > 0 || !hasSecrets)
            names.append(folder.folder);
    }
    names.removeDuplicates();
    if (const qsizetype more = names.size() - maxNames; more > 0)
        names = names.first(maxNames) << countText(more, u"more folder"_s);
    if (hasHiddenFolder)
        names.append(u"folders that you can't list"_s);
    if (names.isEmpty())
        return {};
    return u"This takes %1 out of production. New requests there won't be tagged or reported as "
           u"production."_s.arg(core::enumeration(names));
}

} // namespace sb::domain
