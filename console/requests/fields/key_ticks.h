// The keys that a read asks for: a check box for each known key, and a field for other names.
#pragma once

#include "console/requests/fields/key_card.h"

#include <QCheckBox>
#include <QPlainTextEdit>

namespace sb::console {

class KeyTicks final : public KeyCard
{
    Q_OBJECT

public:
    explicit KeyTicks(QWidget *parent);

    void setKeys(const QStringList &keys);
    /// Lists the secret's keys, without changing the selection.
    void offerKeys(const std::vector<api::SecretKey> &known);
    /// Returns the selected keys. An empty list means all keys.
    [[nodiscard]] QStringList keys() const;

Q_SIGNALS:
    void edited();

private:
    void addBox(const api::SecretKey &key);
    [[nodiscard]] QStringList typedKeys() const;

    std::vector<api::SecretKey> m_known;
    std::vector<std::pair<QString, QCheckBox *>> m_boxes;
    QFrame *m_others = new QFrame(this);
    QPlainTextEdit *m_names = new QPlainTextEdit(this);
};

} // namespace sb::console
