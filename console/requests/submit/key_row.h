// One key of a change: its name, who gives it its value, and that value.
#pragma once

#include "console/forms/password_field.h"
#include "console/requests/submit/ask_fields.h"
#include "console/requests/submit/random_value_fields.h"
#include "console/widgets/text_block.h"
#include "shared/api/secret_details.h"
#include "shared/client/broker_client.h"

#include <QComboBox>
#include <QLabel>
#include <QPushButton>
#include <QToolButton>

namespace sb::console {

class SecretLines;

class KeyRow final : public QFrame
{
    Q_OBJECT

public:
    /// Only a known key can be `Unchanged`. `File` asks for a file, and becomes `Value`.
    enum class Kind { Unchanged, Value, Random, Asked, Removed, File };

    KeyRow(const QString &key, QCompleter &completer, QWidget *parent);

    [[nodiscard]] QString name() const;
    [[nodiscard]] bool is(Kind kind) const;
    void become(Kind kind);
    /// The name of a key that the secret has cannot be edited. Null for any other key.
    void setKnown(const api::SecretKey *key);
    /// Shows the name that an empty key field stands for. Empty if the key must be named.
    void showImpliedName(const QString &name);

    [[nodiscard]] bool isBeingNamed() const { return m_key->hasFocus(); }

    [[nodiscard]] bool isBlank() const;
    /// True if the row would write an empty value.
    [[nodiscard]] bool lacksValue() const;
    /// True while nothing has replaced a pasted line that gave no value.
    [[nodiscard]] bool isRefused() const;
    /// Returns a copy of the value, or what the row asks for instead.
    [[nodiscard]] client::PatchValue value() const;

    [[nodiscard]] RandomValueFields &random() const { return *m_random; }

    [[nodiscard]] AskFields &whom() const { return *m_whom; }

    /// Takes a pasted or loaded value.
    void hold(core::SecretBytes value, const QString &origin);
    /// Drops the value, and says why a pasted line has given no other.
    void askForValue(const QString &problem);
    /// For a correction: the server keeps what it has, unless the user enters something else.
    void keepRequested();

    /// Also scrolls to the row.
    void focusValue();
    void wipe();
    /// Also says that a lock has wiped the value.
    void forget();

Q_SIGNALS:
    void edited();
    /// The user has finished typing the name.
    void named();
    void removalWanted();
    void noticeRaised(const QString &text);

protected:
    bool eventFilter(QObject *watched, QEvent *event) override;

private:
    void describeFields();
    void placeFields();
    void followKind();
    void followValue();
    void showParts();
    void showValueState();
    /// Shows a pasted or loaded value in a popup below its field, so that no row moves.
    void showHeld(bool isShown);
    /// Holds a pasted text that is too long for the field.
    void takeLongText();
    [[nodiscard]] core::SecretBytes bytes() const;
    [[nodiscard]] bool usesHeld() const;
    [[nodiscard]] bool usesRequested() const;

    /// A name that the user has not typed keeps its spaces.
    QString m_givenName;
    bool m_isKnown = false;
    QLineEdit *m_key = new QLineEdit(m_givenName, this);
    TextBlock *m_knownName = new TextBlock(tr("Key"), this);
    QComboBox *m_kinds = new QComboBox(this);
    PasswordField *m_typed = new PasswordField(this);
    QLabel *m_remark;
    QString m_lastSet;
    QPushButton *m_randomLink;
    QToolButton *m_remove = new QToolButton(this);
    RandomValueFields *m_random = new RandomValueFields(this);
    AskFields *m_whom = new AskFields(this);
    QLabel *m_hints;
    QFrame *m_viewer;
    SecretLines *m_shown;
    /// It counts while nothing is typed, so typing by mistake loses nothing.
    std::optional<core::SecretBytes> m_held;
    QString m_origin;
    QString m_problem;
    /// The key for which the server has a value from the corrected request.
    QString m_requestedKey;
    /// The key and whom the corrected request asks for it.
    std::optional<std::pair<QString, api::ValueAsk>> m_requestedAsk;
};

} // namespace sb::console
