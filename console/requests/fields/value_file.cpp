#include "console/requests/fields/value_file.h"

#include "console/style/tr.h"

#include <QFile>
#include <QFileDialog>

namespace sb::console {

core::Result<core::SecretBytes> readValueFile(const QString &path)
{
    QFile file(path);
    QByteArray bytes = file.open(QIODevice::ReadOnly) ? file.read(largestValue + 1) : QByteArray();
    const bool isTooLarge = bytes.size() > largestValue;
    auto value = core::SecretBytes::takeFrom(bytes);
    if (file.error() != QFile::NoError)
        return core::failure(core::ErrorCode::InvalidValue,
                             tr("Cannot read %1: %2").arg(path, file.errorString()));
    if (isTooLarge)
        return core::failure(core::ErrorCode::InvalidValue,
                             tr("%1 is larger than 1 MiB.").arg(path));
    return value;
}

void askForValueFile(QWidget &parent, const QString &title,
                     const std::function<void(core::Result<core::SecretBytes>)> &use)
{
    auto *dialog = new QFileDialog(&parent, title);
    dialog->setAttribute(Qt::WA_DeleteOnClose);
    dialog->setFileMode(QFileDialog::ExistingFile);
    // Show hidden files, because the names of .env files start with a dot.
    dialog->setFilter(dialog->filter() | QDir::Hidden);
    QObject::connect(dialog, &QFileDialog::fileSelected, &parent,
                     [use](const QString &path) { use(readValueFile(path)); });
    dialog->open();
}

} // namespace sb::console
