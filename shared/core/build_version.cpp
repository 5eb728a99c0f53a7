#include "shared/core/build_version.h"

#include "shared/core/version.h"

namespace sb::core {

/// Programs replace this with the function that cmake/commit.cmake writes. Libraries and tests
/// therefore need not be built again after a commit.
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
