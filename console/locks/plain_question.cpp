#include "console/locks/plain_question.h"

#include "console/forms/confirm_dialog.h"
#include "console/style/tr.h"

namespace sb::console {

core::Result<lock::Secrets> secretsToConfirm(const lock::Secrets &secrets,
                                             const lock::Secrets &intended)
{
    return lock::readOwnLocks().andThen([&](const lock::OwnLocks &locks) {
        return lock::secretsToConfirm(locks, secrets, intended);
    });
}

QString plainNotice(const api::Location &secret, const lock::Secrets &intended)
{
    const auto open = secretsToConfirm({secret}, intended);
    if (!open)
        return open.error().message;
    return open->empty() ? QString() : lock::notLockedText(open->front());
}

void confirmPlain(const lock::Secrets &secrets, QWidget *parent,
                  const std::function<void()> &agreed)
{
    QStringList lines;
    for (const api::Location &secret : secrets)
        lines.append(lock::notLockedText(secret));
    auto *question = new ConfirmDialog(
        {.title = tr("Continue without a lock?"),
         .what = lines.join(u'\n'),
         .action = tr("&Go ahead")},
        [](QObject *, const client::ResponseCallback<void> &done) { done({}); }, parent);
    question->setAttribute(Qt::WA_DeleteOnClose);
    QObject::connect(question, &QDialog::accepted, parent, agreed);
    question->open();
}

} // namespace sb::console
