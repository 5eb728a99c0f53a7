#include "shared/core/build_version.h"

#include "shared/core/version.h"

namespace sb::core {

/// Programs override this with the function that cmake/commit.cmake generates, so that libraries
/// and tests don't have to be rebuilt after every commit.
[[gnu::weak]] const char *linkedCommit()
{
    return "";
}

QString commit()
{
    return QString::fromLatin1(linkedCommit());
}

QString versionText()
{
    const QString number = QString::fromLatin1(version);
    return commit().isEmpty() ? number : QStringLiteral("%1 (%2)").arg(number, commit());
}

QString versionWord()
{
    const QString number = QString::fromLatin1(version);
    return commit().isEmpty() ? number : number + u'+' + commit();
}

} // namespace sb::core
