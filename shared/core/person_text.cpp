#include "shared/core/person_text.h"

namespace sb::core {

using namespace Qt::StringLiterals;

QString personText(const QString &name, const QString &email)
{
    constexpr qsizetype maxNameLength = 60;
    if (email.isEmpty())
        return name;
    // Drop a name that contains an email address, because it could be used to impersonate someone
    // else.
    if (name.isEmpty() || name.contains(u'@'))
        return email;
    if (name.size() <= maxNameLength)
        return u"%1 (%2)"_s.arg(name, email);
    // Don't cut a surrogate pair in half.
    const bool splitsPair = name[maxNameLength - 1].isHighSurrogate();
    return u"%1… (%2)"_s.arg(name.first(maxNameLength - (splitsPair ? 1 : 0)), email);
}

} // namespace sb::core
