// The screen of a test that needs a certain size.
#pragma once

#include <QSize>
#include <QTemporaryFile>

namespace sb::test {

/// Must exist while the QApplication is created.
class OffscreenDisplay
{
public:
    explicit OffscreenDisplay(QSize size)
    {
        if (!m_file.open())
            qFatal("the description of the screen cannot be written");
        m_file.write(
            QStringLiteral(R"({"screens":[{"name":"test","x":0,"y":0,"width":%1,"height":%2,)"
                           R"("logicalDpi":96,"logicalBaseDpi":96,"dpr":1}]})")
                .arg(size.width())
                .arg(size.height())
                .toUtf8());
        m_file.close();
        qputenv("QT_QPA_PLATFORM", "offscreen:configfile=" + m_file.fileName().toUtf8());
    }

private:
    QTemporaryFile m_file;
};

} // namespace sb::test
