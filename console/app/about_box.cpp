#include "console/app/about_box.h"

#include "console/style/icon.h"
#include "console/style/tr.h"
#include "shared/core/build_version.h"

#include <QMessageBox>

namespace sb::console {

using namespace Qt::StringLiterals;

void showAbout(QWidget &window)
{
    auto *about = new QMessageBox(&window);
    about->setAttribute(Qt::WA_DeleteOnClose);
    about->setWindowTitle(tr("About Secret Broker"));
    about->setIconPixmap(iconPixmap(u"app"_s, toneColour(Tone::Info, window.palette()), 48,
                                    window.devicePixelRatioF()));
    about->setText(
        tr("Secret Broker %1\nQt %2").arg(core::versionText(), QString::fromLatin1(qVersion())));
    // Lets people copy the version into a bug report.
    about->setTextInteractionFlags(Qt::TextSelectableByMouse);
    about->open();
}

} // namespace sb::console
