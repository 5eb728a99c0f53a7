#include "server/commands/commands.h"
#include "server/commands/service_settings.h"
#include "server/notifications/webhook_signature.h"
#include "server/platform/channels/notification_channel.h"
#include "shared/core/base64_text.h"

namespace sb::app {

using namespace Qt::StringLiterals;

int runWebhookSecret(const CommandLine &line)
{
    const auto service = ServiceSettings(line).becomeService(u"SB_WEBHOOK_SECRET"_s);
    if (!service) {
        printError(service.error().message);
        return exit_codes::usage;
    }
    const auto config = readConfiguration();
    if (!config)
        return exit_codes::usage;
    if (config->notifications.webhookSecret.isEmpty()) {
        printError(u"SB_WEBHOOK_SECRET must be set."_s);
        return exit_codes::usage;
    }
    const auto channel = domain::notificationChannelFrom(u"webhook:"_s + line.webhookUrl, {});
    if (!channel) {
        printError(u"--url "_s + channel.error().message);
        return exit_codes::usage;
    }
    const core::SecretBytes secret =
        notify::receiverSecret(config->notifications.webhookSecret, channel->address);
    print(u"whsec_"_s + QString::fromLatin1(core::toBase64(secret.view())));
    return exit_codes::done;
}

} // namespace sb::app
