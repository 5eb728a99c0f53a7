#include "console/forms/list_dialog.h"
#include "console/identity/people.h"
#include "console/pages/record_panel.h"
#include "console/tables/columns.h"

#include <algorithm>
#include <utility>

namespace sb::console {

using namespace Qt::StringLiterals;
using api::UserSession;
using client::ResponseCallback;

namespace {

std::vector<Column<UserSession>> sessionColumns()
{
    return {
        {.id = u"program"_s,
         .title = tr("Program"),
         .text =
             [](const UserSession &row) {
                 const QString program = programText(row);
                 return row.isCurrent ? tr("%1 (this session)").arg(program) : program;
             },
         .width = 264,
         .isName = true,
         .tone = [](const UserSession &row) { return row.isCurrent ? Tone::Good : Tone::Neutral; },
         .icon = [](const UserSession &row) { return row.isCurrent ? u"done"_s : QString(); }},
        textColumn(u"address"_s, tr("Address"), 128, &UserSession::address),
        timeColumn(u"used"_s, tr("Last used"), 128, &UserSession::lastUsedAt, tr("never")),
        timeColumn(u"began"_s, tr("Started"), 128, &UserSession::createdAt),
        textColumn(u"method"_s, tr("Signed in with"), 136, methodText)};
}

/// Sorts the current session first, followed by the most recently used.
void sortSessions(std::vector<UserSession> &sessions)
{
    const auto rank = [](const UserSession &each) {
        return std::pair(each.isCurrent, each.lastUsedAt.value_or(each.createdAt));
    };
    std::stable_sort(sessions.begin(), sessions.end(),
                     [&rank](const UserSession &left, const UserSession &right) {
                         return rank(left) > rank(right);
                     });
}

Confirmation endOfOthers(bool isOwn, const QString &email)
{
    return {
        .title = isOwn ? tr("End all other sessions?") : tr("End all sessions for %1?").arg(email),
        .what =
            isOwn
                ? tr("You will be signed out everywhere except this console. API tokens will stay "
                     "valid.")
                : tr("The user will have to sign in again everywhere. API tokens will stay valid."),
        .action = tr("&End sessions")};
}

} // namespace

QString methodText(const UserSession &session)
{
    if (!session.method)
        return {};
    if (*session.method == api::LoginMethod::Password)
        return tr("password");
    return *session.method == api::LoginMethod::IdentityProvider ? tr("identity provider")
                                                                 : session.method->text();
}

QString programText(const UserSession &session)
{
    if (session.program.isEmpty())
        return tr("unknown program");
    return session.host.isEmpty() ? session.program
                                  : tr("%1 on %2").arg(session.program, session.host);
}

Record<UserSession> sessions(Session &session, const QUuid &userId, const QString &email)
{
    const bool isOwn = userId == session.user().id;
    const auto list = [&session, userId](const client::PageRequest &page, QObject *context,
                                         ResponseCallback<client::Page<UserSession>> done) {
        session.apis().userSessions.list(
            userId, page, context,
            [done = std::move(done)](client::ApiResult<client::Page<UserSession>> response) {
                if (response)
                    sortSessions(response->items);
                done(std::move(response));
            });
    };
    return {
        .one = tr("session"),
        .many = tr("sessions"),
        .empty = {.icon = u"user"_s,
                  .title = tr("No sessions"),
                  .detail = tr("The user is not signed in anywhere.")},
        .columns = sessionColumns(),
        .list = list,
        .actions = {
            {.name = u"endSession"_s,
             .text = tr("&End session…"),
             .what = tr("Sign out of this session"),
             .question = [](const UserSession &chosen) -> Confirmation {
                 return {.title = tr("End this session?"),
                         .what = tr("%1 will have to sign in again. API tokens will stay valid.")
                                     .arg(programText(chosen)),
                         .action = tr("&End session")};
             },
             .call =
                 [&session, userId](const UserSession &chosen, QObject *context,
                                    ResponseCallback<void> done) {
                     session.apis().userSessions.end(userId, chosen.id, context, std::move(done));
                 },
             // To end the current session, the user signs out instead.
             .isPossible = [](const UserSession &row) { return !row.isCurrent; },
             .isDangerous = true},
            {.name = u"endOtherSessions"_s,
             .text = isOwn ? tr("End &all others…") : tr("End &all…"),
             .what = isOwn ? tr("Sign out everywhere except this console")
                           : tr("Sign the user out everywhere"),
             .question = [=](const UserSession &) { return endOfOthers(isOwn, email); },
             .call =
                 [&session, userId](const UserSession &, QObject *context,
                                    ResponseCallback<void> done) {
                     session.apis().userSessions.endOthers(userId, context, std::move(done));
                 },
             .isPossible = [](const UserSession &row) { return !row.isCurrent; },
             .isDangerous = true,
             .isForAll = true}}};
}

QDialog *showOwnSessions(Session &session, QWidget *parent)
{
    auto *dialog = new PlainDialog(parent);
    dialog->setObjectName(u"sessionsDialog"_s);
    auto *panel = new RecordPanel<UserSession>(u"sessions"_s, tr("Sessions"),
                                               sessions(session, session.user().id, {}), dialog);
    fillListDialog(*dialog, *panel, panel->buttons(), panel->buttons().front(),
                   {.title = tr("My sessions"), .close = tr("Close this window (Esc)")},
                   {880, 420});
    panel->reload();
    return dialog;
}

} // namespace sb::console
