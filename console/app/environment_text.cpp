#include "console/app/environment_text.h"

#include "console/style/tr.h"

namespace sb::console {

QString environmentText(EnvironmentKind kind)
{
    switch (kind) {
    case EnvironmentKind::Production:
        return tr("PRODUCTION");
    case EnvironmentKind::Staging:
        return tr("STAGING");
    case EnvironmentKind::Development:
        return tr("DEVELOPMENT");
    case EnvironmentKind::Other:
        return {};
    }
    return {};
}

Tone environmentTone(EnvironmentKind kind)
{
    switch (kind) {
    case EnvironmentKind::Production:
        return Tone::Production;
    case EnvironmentKind::Staging:
        return Tone::Info;
    case EnvironmentKind::Development:
        return Tone::Good;
    case EnvironmentKind::Other:
        return Tone::Muted;
    }
    return Tone::Muted;
}

} // namespace sb::console
