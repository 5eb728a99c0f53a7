#include "console/forms/scope_choices.h"

#include "shared/core/uuid_text.h"

namespace sb::console {

using namespace Qt::StringLiterals;

void offerPlaces(ScopeEditor &editor, const NameDirectory &names)
{
    std::vector<std::pair<QString, QString>> projects;
    for (const auto &[id, name] : names.entries(NameDirectory::Kind::Projects))
        projects.emplace_back(name, core::toText(id));
    editor.setChoices(u"project_id"_s, projects);
    editor.setChoices(u"environment"_s, names.environmentChoices());
}

} // namespace sb::console
