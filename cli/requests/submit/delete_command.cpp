// `sbctl delete`.
#include "cli/core/command_groups.h"
#include "cli/core/confirmation.h"
#include "cli/core/near_secrets.h"
#include "cli/locks/own_orders.h"
#include "cli/requests/submit/named_targets.h"
#include "cli/requests/submit/submit_commands.h"
#include "cli/requests/view/key_view.h"
#include "cli/terminal/terminal_text.h"
#include "shared/api/request_text.h"
#include "shared/api/request_warnings.h"
#include "shared/core/wording.h"

namespace sb::cli {

using namespace Qt::StringLiterals;

namespace {

int requestDelete(Session &session, const Invocation &given)
{
    RequestTarget target =
        namedTargets(session, given, QStringList{given.argument(u"name"_s)}).front();
    const QString name = terminalSafe(core::quoted(target.name));
    if (lockOf(target.draft))
        stop(u"%1 is locked, and agents do not delete locked secrets. Delete it directly in the "
             u"store."_s.arg(name),
             exit_codes::refused);
    api::RequestDraft draft = previewDraftOf(target.draft, api::RequestType::Patch, {});
    draft.deletesSecret = true;
    const api::RequestPreview preview = session.call(session.requests().preview, draft);
    stopAtGoneSecret(session, target, preview);
    const bool isMissing = target.state == api::SecretState::Missing;
    const QString others =
        isMissing ? terminalSafe(nearSecretsText(session, target.name)) : QString();
    stopAtRefusedPath(preview);
    if (const auto text = api::findWarning(preview, u"cannot_delete"))
        stop(terminalSafe(*text) + others, isMissing ? exit_codes::notFound : exit_codes::conflict);
    // If changes need no approval, this prompt is the only safeguard.
    QStringList lines = secretWarnings(preview);
    if (asksAbout(given, Concern::Routine) && !preview.approvalText.isEmpty())
        lines.append(terminalSafe(api::withLocalTimes(preview.approvalText)));
    confirm(given, {.concern = Concern::Routine,
                    .lines = markedLines(lines),
                    .question = u"Request to delete %1 and all its keys?"_s.arg(name),
                    .outcome = u"Nothing was requested."_s});
    RequestTargets targets{target};
    askForReason(given, targets, preview.justificationHint, preview.requireJustification);
    return submitEach(session, given, targets, [&](const client::RequestDraft &each) {
        return session.tryCall(session.requests().submitDelete, each, client::makeIdempotencyKey());
    });
}

} // namespace

std::vector<Command> deleteCommands()
{
    std::vector<Option> options = readTargetOptions();
    std::erase_if(options, [](const Option &option) {
        return !QStringList{u"--reason"_s, u"--project"_s, u"--environment"_s, u"--store"_s}
                    .contains(option.name);
    });
    options.push_back(withoutQuestionOption());
    return {{.words = {u"delete"_s},
             .positionals = {u"name"_s},
             .options = std::move(options),
             .help = u"Request to delete a secret and all its keys\n\nA deletion needs the same "
                     u"approvals as a change. Once it is approved, an agent deletes the version "
                     u"that the approvers saw. Use “sbctl request undo” to restore the secret. "
                     u"Deletion is supported for Vault, AWS, Azure and files. To remove a single "
                     u"key, use “sbctl change NAME --remove KEY”."_s,
             .examples = {u"sbctl delete eu:shop/old --reason \"service retired\""_s},
             .run = requestDelete}};
}

} // namespace sb::cli
