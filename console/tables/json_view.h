// Read-only view of JSON from the server, with selection and search.
#pragma once

#include <QJsonObject>
#include <QPlainTextEdit>

namespace sb::console {

class JsonView : public QPlainTextEdit
{
    Q_OBJECT

public:
    explicit JsonView(QWidget *parent = nullptr);

    /// Keeps the scroll position when the text has not changed.
    void show(const QString &text);
    void show(const QJsonObject &object);

    /// A few lines. The text scrolls, so that it does not take the room of other views.
    [[nodiscard]] QSize sizeHint() const override;
};

} // namespace sb::console
