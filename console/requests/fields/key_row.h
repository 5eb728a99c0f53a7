// One key of a change: its name, where its value comes from, and the value itself.
#pragma once

#include "console/forms/password_field.h"
#include "console/requests/fields/ask_fields.h"
#include "console/requests/fields/random_value_fields.h"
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
    /// Only a known key can be `Unchanged`. `File` prompts for a file, and then switches to
    /// `Value`.
    enum class Kind { Unchanged, Value, Random, Asked, Removed, File };

    KeyRow(const QString &key, QCompleter &completer, QWidget *parent);

    [[nodiscard]] QString name() const;
    [[nodiscard]] bool is(Kind kind) const;
    void become(Kind kind);
    /// Marks the row as one of the secret's existing keys, which makes its name read-only. Pass
    /// null if the secret doesn't have this key.
    void setKnown(const api::SecretKey *key);
    /// Shows the name that applies if the key field is left empty. Pass an empty string if a name
    /// is required.
    void showImpliedName(const QString &name);

    [[nodiscard]] bool isBeingNamed() const { return m_key->hasFocus(); }

    [[nodiscard]] bool isBlank() const;
    /// True if the row would write an empty value.
    [[nodiscard]] bool lacksValue() const;
    /// True if this key's pasted line couldn't be parsed, and the user hasn't entered a value
    /// since.
    [[nodiscard]] bool isRefused() const;
    /// Returns a copy of the entered value, or what the user chose instead, such as a random value
    /// or removing the key.
    [[nodiscard]] client::PatchValue value() const;

    [[nodiscard]] RandomValueFields &random() const { return *m_random; }

    [[nodiscard]] AskFields &whom() const { return *m_whom; }

    /// Stores a pasted or loaded value.
    void hold(core::SecretBytes value, const QString &origin);

    /// Marks the stored value as one from a .env file.
    void markImported() { m_isImported = true; }

    /// True if the row would write a value from a .env file.
    [[nodiscard]] bool isImported() const { return m_isImported && usesHeld(); }

    /// Clears the value, and shows why a pasted line didn't provide a new one.
    void askForValue(const QString &problem);
    /// For a correction: keeps the original request's value on the server, unless the user enters a
    /// different one.
    void keepRequested();

    /// Focuses the value field and scrolls to the row.
    void focusValue();
    void wipe();
    /// Like `wipe`, but also tells the user that the value was cleared because the console was
    /// locked.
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
    /// Stores pasted text that is too long for the field as the held value.
    void takeLongText();
    [[nodiscard]] core::SecretBytes bytes() const;
    [[nodiscard]] bool usesHeld() const;
    [[nodiscard]] bool usesRequested() const;

    /// The name that the row was created with. Unlike a typed name, it isn't trimmed.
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
    /// A pasted or loaded value. It's used whenever the field is empty, so typing by mistake
    /// doesn't lose it.
    std::optional<core::SecretBytes> m_held;
    QString m_origin;
    bool m_isImported = false;
    QString m_problem;
    /// The key whose value the server still has from the request being corrected.
    QString m_requestedKey;
    /// For a correction: the key's name, and who the original request asked to enter its value.
    std::optional<std::pair<QString, api::ValueAsk>> m_requestedAsk;
};

} // namespace sb::console
