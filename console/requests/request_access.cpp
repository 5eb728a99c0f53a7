#include "console/requests/request_access.h"

#include "console/forms/confirm_dialog.h"
#include "console/requests/request_words.h"
#include "console/style/text_style.h"
#include "console/style/tr.h"

namespace sb::console {

QDialog *askToEndAccess(Session &session, const api::AccessRequest &request, QWidget *parent)
{
    const auto action = [&session, id = request.id, key = client::makeIdempotencyKey()](
                            QObject *context, const client::PeopleCallback<void> &done) {
        session.requests().endAccess(id, key, context,
                                     [done](const client::ApiResult<api::AccessRequest> &answer) {
                                         if (!answer)
                                             return done(client::apiFailure(answer));
                                         done({});
                                     });
    };
    auto *dialog = new ConfirmDialog(
        {.title = tr("End this access?"),
         .what =
             tr("%1 can no longer reveal %2 without a new request. Values that are not "
                "revealed yet are deleted.")
                 .arg(request.requesterId == session.user().id ? tr("You")
                                                               : oneLine(requesterText(request)),
                      oneLine(request.shownName().left(400))),
         .action = tr("&End access")},
        action, parent);
    dialog->setAttribute(Qt::WA_DeleteOnClose);
    dialog->open();
    return dialog;
}

} // namespace sb::console
