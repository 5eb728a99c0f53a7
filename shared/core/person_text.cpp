#include "shared/core/person_text.h"

namespace sb::core {

using namespace Qt::StringLiterals;

QString personText(const QString &name, const QString &email)
{
    constexpr qsizetype maxNameLength = 60;
    if (email.isEmpty())
        return name;
    // A name with an address could pass for somebody else's.
    if (name.isEmpty() || name.contains(u'@'))
        return email;
    if (name.size() <= maxNameLength)
        return u"%1 (%2)"_s.arg(name, email);
    // A surrogate pair stays whole.
    const bool splitsPair = name[maxNameLength - 1].isHighSurrogate();
    return u"%1… (%2)"_s.arg(name.first(maxNameLength - (splitsPair ? 1 : 0)), email);
}

} // namespace sb::core
